package io.tidemark.raft.rpc;

import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.testkit.cluster.FreePorts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Provides unused loopback addresses. */
public final class Ports {

    private static final String LOOPBACK = "127.0.0.1";

    private Ports() {}

    /** Returns addresses that no other call has returned. */
    public static List<Endpoint> free(int count) throws IOException {
        FreePorts ports = new FreePorts();
        List<Endpoint> addresses = new ArrayList<>();
        while (addresses.size() < count) {
            addresses.add(new Endpoint(LOOPBACK, ports.next(LOOPBACK)));
        }
        return addresses;
    }

    /** Waits until the port is closed, because bolt closes it in the background. */
    public static void awaitFree(Endpoint address) {
        await(address + " is free").until(() -> FreePorts.isFree(address.getIp(), address.getPort()));
    }
}
