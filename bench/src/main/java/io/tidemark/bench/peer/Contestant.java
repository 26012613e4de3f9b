package io.tidemark.bench.peer;

import java.nio.file.Path;
import java.time.Duration;

/** Something that stores offsets, or does a part of that. One thread uses it: it is started, asked, and closed. */
interface Contestant {

    /** The {@link #durability} of what keeps no commit. */
    String NOTHING_STORED = "nothing is stored";

    /** Its name and version, as a table has it. */
    String title();

    /** Where an acknowledged commit is. */
    String durability();

    /** Whether it can run this workload. */
    default boolean takes(Work work) {
        return work.kind() == Work.Kind.WARM;
    }

    /**
     * Starts all its processes; some take commits a little later, and their loads wait for that.
     *
     * @param directory of this start alone
     * @throws MissingException when it cannot be had here
     */
    Running start(Path directory) throws Exception;

    /** Measures a started system. */
    interface Load {

        /** Runs the workload for the warm-up, and then for the time that counts. */
        Speed measure(Work work, Duration warmUp, Duration counted) throws Exception;
    }

    /** A started one. */
    interface Running extends Load, AutoCloseable {

        /** Ends all its processes. */
        @Override
        void close();
    }
}
