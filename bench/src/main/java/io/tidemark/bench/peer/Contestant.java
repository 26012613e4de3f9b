package io.tidemark.bench.peer;

import java.nio.file.Path;
import java.time.Duration;

/** A system under test: an offset store, or one layer of it. One thread starts, measures and closes it. */
interface Contestant {

    /** The {@link #durability} of a system that stores no commits. */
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
     * Starts all its processes. Some systems accept commits only a little later, and their loads wait for that.
     *
     * @param directory used by this start alone
     * @throws MissingException if the system is not installed
     */
    Running start(Path directory) throws Exception;

    /** Measures a started system. */
    interface Load {

        /** Runs the workload for the warm-up, and then for the measured time. */
        Speed measure(Work work, Duration warmUp, Duration counted) throws Exception;
    }

    /** A running system. */
    interface Running extends Load, AutoCloseable {

        /** Ends all its processes. */
        @Override
        void close();
    }
}
