package io.tidemark.cli.file;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.UUID;

/** A file that a command writes: it has its name once it is whole and on the disk, and not before. */
public final class NewFile {

    private final Path path;
    private final Path directory;
    private final boolean overwrite;

    private NewFile(Path path, Path directory, boolean overwrite) {
        this.path = path;
        this.directory = directory;
        this.overwrite = overwrite;
    }

    /**
     * Sees that it can be written, before anything is asked of a cluster.
     *
     * @param overwrite whether it may take the place of one that is there
     */
    public static NewFile at(Path path, boolean overwrite) throws CommandFailedException {
        if (Files.isDirectory(path)) {
            throw new CommandFailedException(ExitCode.FAILED, path + " is a directory, expected a file to write.");
        }
        if (Files.exists(path) && !overwrite) {
            throw new CommandFailedException(ExitCode.FAILED, taken(path));
        }
        Path directory = path.toAbsolutePath().getParent();
        if (directory == null || !Files.isDirectory(directory)) {
            throw new CommandFailedException(ExitCode.FAILED, "there is no directory " + directory + " to write to.");
        }
        return new NewFile(path, directory, overwrite);
    }

    private static String taken(Path path) {
        return path + " is there already. Choose another name, or add --overwrite.";
    }

    /**
     * Writes it, and returns what the content makes of that.
     *
     * @param content writes to the path that it is given, which goes when it fails
     */
    public <T> T write(Content<T> content) throws IOException, CommandFailedException {
        // Another command may write a file of the same name at the same time.
        Path part = path.resolveSibling(path.getFileName() + "." + UUID.randomUUID() + ".part");
        part.toFile().deleteOnExit(); // also when the command is interrupted
        try {
            T result = content.write(part);
            sync(part, StandardOpenOption.WRITE);
            if (overwrite) {
                Files.move(part, path, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            } else {
                nameNew(part);
            }
            sync(directory, StandardOpenOption.READ);
            return result;
        } catch (FileAlreadyExistsException e) {
            throw new CommandFailedException(ExitCode.FAILED, taken(path), e);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    /** Gives it its name unless somebody has made a file of that name meanwhile, which a rename would replace. */
    private void nameNew(Path part) throws IOException {
        try {
            Files.createLink(path, part);
        } catch (FileAlreadyExistsException e) {
            throw e;
        } catch (FileSystemException | UnsupportedOperationException e) {
            Files.move(part, path); // a disk without links; this looks first whether the name is free
        }
    }

    private static void sync(Path path, StandardOpenOption access) throws IOException {
        try (FileChannel channel = FileChannel.open(path, access)) {
            channel.force(true);
        }
    }

    /** What a file is to hold. */
    @FunctionalInterface
    public interface Content<T> {
        T write(Path path) throws IOException, CommandFailedException;
    }
}
