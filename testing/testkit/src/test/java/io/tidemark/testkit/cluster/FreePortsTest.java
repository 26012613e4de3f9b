package io.tidemark.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class FreePortsTest {

    private static final int PORTS = 500;

    @Test
    void twoProcessesNeverGetTheSamePort() throws Exception {
        URL classes = FreePorts.class.getProtectionDomain().getCodeSource().getLocation();
        // A second copy of the class shares no memory with the first, like that of another process.
        try (URLClassLoader other = new URLClassLoader(new URL[] {classes}, ClassLoader.getPlatformClassLoader())) {
            Set<Object> ours = take(FreePorts.class);
            Set<Object> theirs = take(other.loadClass(FreePorts.class.getName()));

            assertThat(ours).hasSize(PORTS).doesNotContainAnyElementsOf(theirs);
        }
    }

    @Test
    void aProbeLeavesItsPortFreeWhileAnotherThreadStartsProcesses() throws Exception {
        int port = new FreePorts().next("127.0.0.1");
        FutureTask<Integer> starts = new FutureTask<>(() -> {
            int exitCodes = 0;
            for (int i = 0; i < 200; i++) {
                exitCodes += new ProcessBuilder("true").start().waitFor();
            }
            return exitCodes;
        });
        new Thread(starts).start();

        while (!starts.isDone()) {
            assertThat(FreePorts.isFree("127.0.0.1", port)).isTrue();
        }
        assertThat(starts.get()).isZero();
    }

    @Test
    void aPortWithAListenerIsNotFree() throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(FreePorts.isFree("127.0.0.1", listener.getLocalPort())).isFalse();
        }
    }

    private static Set<Object> take(Class<?> type) throws ReflectiveOperationException {
        Object freePorts = type.getConstructor().newInstance();
        Set<Object> ports = new HashSet<>();
        for (int i = 0; i < PORTS; i++) {
            ports.add(type.getMethod("next", String.class).invoke(freePorts, "127.0.0.1"));
        }
        return ports;
    }
}
