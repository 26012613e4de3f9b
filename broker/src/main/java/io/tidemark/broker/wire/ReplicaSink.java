package io.tidemark.broker.wire;

import java.io.Closeable;
import java.io.IOException;

/** Takes a member's reports. Calls block, and only one thread may make them. */
public interface ReplicaSink extends Closeable {
    /** Sends a report. Writes nothing to Tidemark's log. */
    Retirements reportMember(ReplicaReport report) throws IOException;

    @Override
    void close();
}
