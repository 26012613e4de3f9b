package io.tidemark.cli.file;

import io.tidemark.table.snapshot.CorruptFile;
import io.tidemark.table.snapshot.ImportedText;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An input that can be read several times. Standard input ({@code -}) and pipes are copied to a temporary file, which
 * {@link #close} deletes.
 *
 * @param path a regular file
 */
record InputFile(Path path, boolean temporary) implements Closeable {

    /** The argument that stands for standard input or standard output. */
    static final Path STANDARD_STREAM = Path.of("-");

    /** Characters that are searched for the first one that is not white space. */
    private static final int HEAD_CHARACTERS = 4_096;

    private static final Pattern JSON_START = Pattern.compile("(?s)\\{|(//|/\\*|```).*\\{");

    private static final int BLOCK_BYTES = 65_536;

    /** Returns the name of an input for messages. */
    static Path name(Path argument) {
        return argument.equals(STANDARD_STREAM) ? Path.of("standard input") : argument;
    }

    /** @param budget bounds the copy of an endless stream */
    static InputFile open(Path argument, HeapBudget budget) throws IOException {
        if (argument.equals(STANDARD_STREAM)) {
            return copy(System.in, budget);
        } else if (Files.isDirectory(argument)) {
            throw new UnusableFileException("it is a directory, expected a file");
        } else if (Files.isRegularFile(argument)) {
            return new InputFile(argument, false);
        }
        try (InputStream pipe = Files.newInputStream(argument)) {
            return copy(pipe, budget);
        }
    }

    private static InputFile copy(InputStream in, HeapBudget budget) throws IOException {
        InputFile copy = new InputFile(Files.createTempFile("tidemark-", ".in"), true);
        copy.path.toFile().deleteOnExit(); // covers an interrupted command
        try (OutputStream out = Files.newOutputStream(copy.path)) {
            byte[] block = new byte[BLOCK_BYTES];
            out.write(block, 0, in.readNBytes(block, 0, BLOCK_BYTES));
            String unused = copy.head(); // rejects binary input before the rest is copied
            long bytes = 0;
            for (int count = in.read(block); count >= 0; count = in.read(block)) {
                bytes += count;
                if (bytes > budget.heapBytes()) {
                    throw budget.tooLarge();
                }
                out.write(block, 0, count);
            }
            return copy;
        } catch (IOException e) {
            copy.close();
            throw e;
        }
    }

    /** Returns when the file was last written, unless it is a pipe. */
    Optional<Instant> written() throws IOException {
        return temporary
                ? Optional.empty()
                : Optional.of(Files.getLastModifiedTime(path).toInstant());
    }

    /** Returns whether the file starts with a JSON object, possibly after a comment or a code fence. */
    boolean isJson() throws IOException {
        String head = head().stripLeading();
        if (head.isEmpty() && Files.size(path) < HEAD_CHARACTERS) {
            // A crash can leave a broker's file empty. Any other input was more likely never written.
            throw new UnusableFileException(
                    String.valueOf(path.getFileName()).contains(".json")
                            ? CorruptFile.problem(path, "the file is empty")
                            : "it is empty, expected the header " + String.join(",", CsvPositions.COLUMNS)
                                    + " or a consumerOffset.json; check the command that wrote it");
        }
        return JSON_START.matcher(head).lookingAt();
    }

    private String head() throws IOException {
        char[] head = new char[HEAD_CHARACTERS];
        try (Reader in = new ImportedText(path)) {
            return new String(head, 0, Math.max(0, in.read(head)));
        }
    }

    @Override
    public void close() throws IOException {
        if (temporary) {
            Files.deleteIfExists(path);
        }
    }
}
