package io.tidemark.cli.file;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.exit.FileFailure;
import io.tidemark.core.file.FileModes;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;

/** An output file that only its owner can read. It gets its final name after it is complete and synced to disk. */
public final class NewFile {

    private final Path path;
    private final Path directory;
    private final boolean overwrite;

    /** The message if the file exists. */
    private final String taken;

    private NewFile(Path path, Path directory, boolean overwrite, String taken) {
        this.taken = taken;
        this.path = path;
        this.directory = directory;
        this.overwrite = overwrite;
    }

    /**
     * Checks the destination, so that a command can fail before it contacts the cluster.
     *
     * @param overwrite whether to replace an existing file
     */
    public static NewFile at(Path path, boolean overwrite) throws CommandFailedException {
        return at(path, overwrite, "Choose another name, or add --overwrite.");
    }

    /** As above, for a command that never replaces a file. */
    public static NewFile at(Path path) throws CommandFailedException {
        return at(path, false, "Choose another name, or delete that file.");
    }

    private static NewFile at(Path path, boolean overwrite, String remedy) throws CommandFailedException {
        String taken = path + " already exists. " + remedy;
        if (Files.isDirectory(path)) {
            throw new CommandFailedException(ExitCode.FAILED, path + " is a directory, expected a file to write.");
        }
        if (Files.exists(path) && !overwrite) {
            throw new CommandFailedException(ExitCode.FAILED, taken);
        }
        Path directory = path.toAbsolutePath().getParent();
        if (directory == null || !Files.isDirectory(directory)) {
            throw new CommandFailedException(ExitCode.FAILED, "there is no directory " + directory + " to write to.");
        }
        return new NewFile(path, directory, overwrite, taken);
    }

    /**
     * Writes the file and returns the result of {@code content}.
     *
     * @param content writes into an empty temporary file, which is deleted on failure
     */
    public <T> T write(Content<T> content) throws IOException, CommandFailedException {
        // Another command may write a file of the same name at the same time.
        Path part = path.resolveSibling(path.getFileName() + "." + UUID.randomUUID() + ".part");
        part.toFile().deleteOnExit(); // also when the command is interrupted
        try {
            FileModes.createPrivate(part);
            T result = content.write(part);
            sync(part, StandardOpenOption.WRITE);
            if (overwrite) {
                FileModes.replace(part, path);
            } else {
                nameNew(part);
            }
            sync(directory, StandardOpenOption.READ);
            return result;
        } catch (FileAlreadyExistsException e) {
            throw new CommandFailedException(ExitCode.FAILED, taken, e);
        } catch (IOException e) {
            if (e.getClass() != IOException.class) {
                throw e; // names its own file, which may be an input
            }
            throw new CommandFailedException(
                    ExitCode.FAILED,
                    "cannot write " + path + ": " + FileFailure.describe(e)
                            + ". Check its directory's free space and permissions.",
                    e);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    /** Gives the file its final name. Uses a hard link, because a rename would replace a file created meanwhile. */
    private void nameNew(Path part) throws IOException {
        try {
            Files.createLink(path, part);
        } catch (FileAlreadyExistsException e) {
            throw e;
        } catch (FileSystemException | UnsupportedOperationException e) {
            Files.move(part, path); // no hard links here; move checks first that the name is free
        }
    }

    private static void sync(Path path, StandardOpenOption access) throws IOException {
        try (FileChannel channel = FileChannel.open(path, access)) {
            channel.force(true);
        }
    }

    /** Writes a file's content. */
    @FunctionalInterface
    public interface Content<T> {
        T write(Path path) throws IOException, CommandFailedException;
    }
}
