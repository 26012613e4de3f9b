package io.tidemark.testkit.disk;

import static org.awaitility.Awaitility.await;

import io.tidemark.testkit.cluster.ClusterNode;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Disks that lose unsynced data when their power is cut. Each node's data directory is an ext4 file system on a loop device.
 * A cut shuts the file system down without writing its journal. The next mount then finds what a real disk would have: all
 * fsynced data, and whatever else the kernel happened to have written.
 */
public final class LossyDisks implements Closeable {

    private static final long DISK_BYTES = 256L << 20;

    private static final long TRIAL_BYTES = 8L << 20;

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /**
     * Pauses the processes, shuts each mount point down with FS_IOC_SHUTDOWN and FSOP_GOING_FLAGS_NOLOGFLUSH, and then sends
     * SIGKILL. The pause is needed because ext4 confirms some fsyncs during a shutdown although it drops their data, so a
     * running process would acknowledge lost writes.
     */
    private static final String CUT = "my %pids = @ARGV; my @running = grep { $_ } values %pids;"
            + " for my $pid (@running) { kill('STOP', $pid) or die \"stop $pid: $!\"; }"
            + " for my $mount (keys %pids) {"
            + " open(my $root, '<', $mount) or die \"$mount: $!\";"
            + " my $flags = pack('L', 2);"
            + " ioctl($root, 0x8004587D, $flags) or die \"ioctl $mount: $!\"; }"
            + " for my $pid (@running) { kill('KILL', $pid) or die \"kill $pid: $!\"; }";

    private final Path root;
    private final Set<Path> mounted = new LinkedHashSet<>();
    private final Thread unmountWithThisProcess = new Thread(this::detachAll, "unmount-disks");

    /** Prepares disks for nodes whose directories are below {@code root}. It creates none yet. */
    public LossyDisks(Path root) throws IOException {
        this.root = root;
        Files.createDirectories(root);
        Runtime.getRuntime().addShutdownHook(unmountWithThisProcess);
        // Each node with its own network gets a copy of all mounts. An unmount reaches those copies only below a shared
        // mount. If one copy remained, the disk would keep its state from before the cut.
        DiskCommand.run("mount", "--bind", root.toString(), root.toString());
        DiskCommand.run("mount", "--make-shared", root.toString());
    }

    /**
     * Returns whether such disks can be created. It tries a small one, because root in a container may lack the permission.
     */
    public static boolean isAvailable() {
        try {
            Path image = Files.createTempFile("trial-disk", ".ext4");
            try {
                format(image, TRIAL_BYTES);
                return DiskCommand.canMount("ext4", "loop", image.toString());
            } catch (IllegalStateException e) {
                return false; // for example, no space
            } finally {
                Files.delete(image);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Puts a new, empty disk under the data directory of a node that has not been started yet. */
    public void insert(ClusterNode node) throws IOException {
        Files.createDirectories(node.data());
        format(image(node), DISK_BYTES);
        mount(node);
        Files.delete(node.data().resolve("lost+found"));
    }

    /**
     * Cuts the power of these nodes, as nearly simultaneously as possible, and waits until their processes have exited. A
     * node that has already exited also loses its unsynced data.
     *
     * @return the number of disks that had a written but unsynced file
     */
    public int cutPower(List<ClusterNode> nodes) throws IOException {
        List<ClusterNode> running =
                nodes.stream().filter(ClusterNode::isRunning).toList();
        List<String> command = new ArrayList<>(List.of("perl", "-e", CUT));
        for (ClusterNode node : nodes) {
            command.add(node.data().toString());
            command.add(running.contains(node) ? Long.toString(node.pid()) : "0");
        }
        byte[] content = new byte[4096];
        for (ClusterNode node : nodes) {
            Files.write(unsynced(node), content);
        }
        DiskCommand.run(command);
        int forgot = 0;
        for (ClusterNode node : nodes) {
            int code = node.awaitExit();
            if (running.contains(node) && code != ClusterNode.KILLED) {
                throw new IllegalStateException(node + " exited on its own with code " + code);
            }
            restore(node);
            if (!Files.exists(unsynced(node)) || Files.size(unsynced(node)) == 0) {
                forgot++;
            }
            Files.deleteIfExists(unsynced(node));
        }
        return forgot;
    }

    /** Flushes all that was written to the node's disk. */
    public void flush(ClusterNode node) {
        DiskCommand.run("sync", "-f", node.data().toString());
    }

    @Override
    public void close() {
        detachAll();
        Runtime.getRuntime().removeShutdownHook(unmountWithThisProcess);
    }

    private static void format(Path image, long bytes) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
            file.setLength(bytes);
        }
        DiskCommand.run("mkfs.ext4", "-q", "-F", image.toString());
    }

    private void restore(ClusterNode node) {
        await("nobody uses the disk of " + node)
                .atMost(PATIENCE)
                .until(() -> DiskCommand.unmount(node.data().toString()));
        mount(node);
    }

    private void mount(ClusterNode node) {
        DiskCommand.run(
                "mount", "-o", "loop", image(node).toString(), node.data().toString());
        mounted.add(node.data());
    }

    private void detachAll() {
        mounted.forEach(disk -> DiskCommand.detach(disk.toString()));
        DiskCommand.detach(root.toString());
    }

    private static Path image(ClusterNode node) {
        return node.directory().resolve("disk.ext4");
    }

    private static Path unsynced(ClusterNode node) {
        return node.data().resolve("unsynced");
    }
}
