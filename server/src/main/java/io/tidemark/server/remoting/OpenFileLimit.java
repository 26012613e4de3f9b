package io.tidemark.server.remoting;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How many files a process may have open. Each connection is one, and clients must not take the last: a node that cannot open a
 * file writes no snapshot and no new part of its log, and connects to no other node.
 *
 * @param reserved how many of them the node needs for itself
 */
record OpenFileLimit(long files, int reserved) {

    private static final Logger LOG = LoggerFactory.getLogger(OpenFileLimit.class);

    /** For jars and other nodes, 128 files of the log and 64 connections of HTTP, with room to spare. */
    private static final int RESERVED = 400;

    private static final int FILES_OF_EVENT_LOOP = 3;

    /** Those of bolt's server and client. */
    private static final int EVENT_LOOPS_OF_PROCESSOR = 3;

    /** That of this process, whose listener has so many threads; infinite where the system has none. */
    static OpenFileLimit ofThisProcess(int workerThreads) {
        long files = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : -1;
        int eventLoops =
                workerThreads + EVENT_LOOPS_OF_PROCESSOR * Runtime.getRuntime().availableProcessors();
        return new OpenFileLimit(files < 0 ? Long.MAX_VALUE : files, RESERVED + FILES_OF_EVENT_LOOP * eventLoops);
    }

    /**
     * How many connections of clients fit in, so many at most; the log tells when they are fewer.
     *
     * @throws ListenException when none does
     */
    int connections(int connectionsMax) throws ListenException {
        long room = files - reserved;
        if (room >= connectionsMax) {
            return connectionsMax;
        }
        String why = "this process may open " + files + " files and reserves " + reserved
                + " for itself; for connectionsMax=" + connectionsMax + " raise its limit to "
                + (connectionsMax + reserved) + " (ulimit -n, LimitNOFILE)";
        if (room <= 0) {
            throw new ListenException("cannot accept any connections: " + why);
        }
        LOG.warn("connectionsMax is lowered to {}: {}", room, why);
        return (int) room;
    }
}
