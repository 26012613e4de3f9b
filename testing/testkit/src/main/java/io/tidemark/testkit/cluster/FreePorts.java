package io.tidemark.testkit.cluster;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Hands out unused ports, each only once. Thread-safe.
 *
 * <p>The ports lie below the range of outgoing connections, so that a node that restarts finds its ports free. A process
 * reserves them in blocks, and listens on the first port of each block until it exits. Tests in other processes therefore
 * cannot take a port whose server is down or not yet started.
 */
public final class FreePorts {

    private static final int LEAST = 12_000;

    /** Linux's default for the lowest port of an outgoing connection. */
    private static final int BEYOND = 32_768;

    private static final int BLOCK_PORTS = 64;
    private static final int BLOCKS = (BEYOND - LEAST) / BLOCK_PORTS;

    /** The sockets that reserve this process's blocks. Guarded by the class, like the next two fields. */
    private static final List<ServerSocket> RESERVATIONS = new ArrayList<>();

    private static int nextPort;
    private static int blockEnd;

    /** Returns a port of this host. */
    public int next(String host) throws IOException {
        return nextRange(host, 1);
    }

    /** Returns a port for a RocketMQ broker, which also listens two ports below, and one above for replication. */
    public int nextForBroker(String host) throws IOException {
        return nextRange(host, 4) + 2;
    }

    /** Returns the first of {@code count} consecutive ports. */
    public int nextRange(String host, int count) throws IOException {
        return take(host, count);
    }

    private static synchronized int take(String host, int count) throws IOException {
        int free = 0;
        while (free < count) {
            if (nextPort == blockEnd) {
                reserveBlock();
                free = 0;
            }
            free = isFree(host, nextPort++) ? free + 1 : 0;
        }
        return nextPort - count;
    }

    private static void reserveBlock() throws IOException {
        int start = ThreadLocalRandom.current().nextInt(BLOCKS);
        BindException failure = null;
        for (int i = 0; i < BLOCKS; i++) {
            int port = LEAST + (start + i) % BLOCKS * BLOCK_PORTS;
            try {
                RESERVATIONS.add(new ServerSocket(port, 1, InetAddress.getLoopbackAddress()));
                nextPort = port + 1;
                blockEnd = port + BLOCK_PORTS;
                return;
            } catch (BindException e) {
                failure = e;
            }
        }
        throw new IOException("all ports from " + LEAST + " to " + BEYOND + " are reserved; end other tests", failure);
    }

    /** Returns whether this machine has the IP address. Some containers lack even {@code ::1}. */
    public static boolean isLocal(String host) throws IOException {
        return NetworkInterface.getByInetAddress(InetAddress.getByName(host)) != null;
    }

    /** Returns whether no process listens on the port. */
    public static boolean isFree(String host, int port) throws IOException {
        if (!isLocal(host)) {
            return true; // The address is in a node's own network namespace.
        }
        // A process that is just being started shares the probe, and would keep a listening one open for a moment.
        try (Socket probe = new Socket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(host, port));
            return true;
        } catch (BindException e) {
            return false;
        }
    }
}
