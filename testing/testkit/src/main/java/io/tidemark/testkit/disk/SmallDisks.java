package io.tidemark.testkit.disk;

import io.tidemark.testkit.cluster.ClusterNode;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Disks of a few megabytes that can be filled: tmpfs, unmounted when this is closed. Needs root. */
public final class SmallDisks implements Closeable {

    private static final int PIECE_BYTES_MAX = 64 * 1024;
    private static final int PIECE_BYTES_MIN = 512;

    private final Set<Path> mounted = new LinkedHashSet<>();
    private final Thread unmountWithThisProcess = new Thread(this::detachAll, "unmount-disks");

    public SmallDisks() {
        Runtime.getRuntime().addShutdownHook(unmountWithThisProcess);
    }

    /** Returns whether such disks can be mounted. It tries, because root in a container may lack the permission. */
    public static boolean isAvailable() {
        try {
            return DiskCommand.canMount("tmpfs", "size=1m", "tmpfs");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Creates the directory, mounts a disk on it, and returns it. */
    public Path mount(Path directory, int megabytes) throws IOException {
        Files.createDirectories(directory);
        DiskCommand.run("mount", "-t", "tmpfs", "-o", "size=" + megabytes + "m", "tmpfs", directory.toString());
        mounted.add(directory);
        return directory;
    }

    /** Writes a file until at most {@code freeBytes} are free. */
    public static void fill(Path disk, long freeBytes) throws IOException {
        for (int size = PIECE_BYTES_MAX; size >= PIECE_BYTES_MIN; size /= 2) {
            try (OutputStream out =
                    Files.newOutputStream(filler(disk), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
                while (freeBytes(disk) >= freeBytes + size) {
                    out.write(new byte[size]);
                }
            } catch (IOException e) {
                if (!String.valueOf(e.getMessage()).contains("No space left")) {
                    throw e;
                }
            }
        }
    }

    /** Deletes the file that filled the disk, if it exists. */
    public static void empty(Path disk) throws IOException {
        Files.deleteIfExists(filler(disk));
    }

    /** Returns the usable space of the disk. */
    public static long freeBytes(Path disk) throws IOException {
        return Files.getFileStore(disk).getUsableSpace();
    }

    private static Path filler(Path disk) {
        return disk.resolve("filler");
    }

    /**
     * Unmounts all disks, and keeps a copy of each one's content beside it for debugging.
     *
     * @throws IllegalStateException if a disk was still busy; it is detached nevertheless
     */
    @Override
    public void close() throws IOException {
        try {
            for (Path disk : mounted) {
                empty(disk);
                ClusterNode.copyTree(disk, disk.resolveSibling(disk.getFileName() + ".kept"));
            }
        } finally {
            unmountAll();
        }
    }

    private void unmountAll() {
        List<Path> held = mounted.stream()
                .filter(disk -> !DiskCommand.unmount(disk.toString()))
                .toList();
        Runtime.getRuntime().removeShutdownHook(unmountWithThisProcess);
        held.forEach(disk -> DiskCommand.detach(disk.toString()));
        if (!held.isEmpty()) {
            throw new IllegalStateException("disks still in use: " + held);
        }
    }

    private void detachAll() {
        mounted.forEach(disk -> DiskCommand.detach(disk.toString()));
    }
}
