package io.tidemark.scenarios.fault;

import static io.tidemark.scenarios.rocketmq.Installation.HOST;
import static java.util.Objects.requireNonNull;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.LongValue;
import com.sun.jdi.ObjectReference;
import com.sun.jdi.Value;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.testkit.cluster.FreePorts;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;

/**
 * Simulates a power cut of a broker: the process ends, and its commit log loses the bytes that were not flushed. The
 * other files keep their content. DLedger's log is not supported.
 *
 * <p>The flushed position is read from the suspended JVM, through a debugger port on loopback. A position from {@code
 * brokerStatus} would be too old: until the kill, the plug-in could flush more, and publish offsets that depend on it.
 */
public final class PowerSupply {

    private final Broker broker;
    private final int debuggerPort;

    /** Prepares a broker's following starts. Create only one for each broker. */
    public PowerSupply(Broker broker) throws IOException {
        this.broker = broker;
        this.debuggerPort = new FreePorts().next(HOST);
        broker.addJvmOption(
                "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,quiet=y,address=" + HOST + ":" + debuggerPort);
    }

    /** Ends the broker, which must have started and must not be paused. Returns the number of bytes that its log lost. */
    public long cut() throws IOException {
        VirtualMachine jvm = attach();
        jvm.suspend();
        long flushed = flushedPosition(jvm);
        broker.kill();
        return zeroFrom(broker.store().resolve("commitlog"), flushed);
    }

    /** Zeroes a log, whose files are named by their first position. Returns the distance to the last byte that changed. */
    public static long zeroFrom(Path log, long position) throws IOException {
        long end = position;
        if (Files.isDirectory(log)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(log)) {
                for (Path file : files) {
                    long start = Long.parseLong(file.getFileName().toString());
                    byte[] bytes = Files.readAllBytes(file);
                    int kept = (int) Math.min(bytes.length, Math.max(0, position - start));
                    int used = bytes.length;
                    while (used > kept && bytes[used - 1] == 0) {
                        used--;
                    }
                    if (used > kept) {
                        Arrays.fill(bytes, kept, used, (byte) 0);
                        Files.write(file, bytes);
                        end = Math.max(end, start + used);
                    }
                }
            }
        }
        return end - position;
    }

    private VirtualMachine attach() throws IOException {
        AttachingConnector connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(candidate -> candidate.name().equals("com.sun.jdi.SocketAttach"))
                .findAny()
                .orElseThrow();
        Map<String, Connector.Argument> arguments = connector.defaultArguments();
        Map.of("hostname", HOST, "port", Integer.toString(debuggerPort), "timeout", "20000")
                .forEach((name, value) -> requireNonNull(arguments.get(name)).setValue(value));
        try {
            return connector.attach(arguments);
        } catch (IllegalConnectorArgumentsException e) {
            throw new IOException("cannot attach to " + broker, e);
        }
    }

    private long flushedPosition(VirtualMachine jvm) {
        ObjectReference log = jvm.classesByName("org.apache.rocketmq.store.CommitLog").stream()
                .flatMap(type -> type.instances(1).stream())
                .findAny()
                .orElseThrow(() -> new IllegalStateException(broker + " has no commit log, or uses DLedger"));
        return ((LongValue) field((ObjectReference) field(log, "mappedFileQueue"), "flushedWhere")).value();
    }

    private static Value field(ObjectReference object, String name) {
        return object.getValue(object.referenceType().fieldByName(name));
    }
}
