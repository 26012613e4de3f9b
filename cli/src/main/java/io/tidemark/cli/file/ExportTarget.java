package io.tidemark.cli.file;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.output.Terminal;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The destination of an export: a {@link NewFile}, or standard output for the argument {@code -}. */
public final class ExportTarget {

    private final Path path;
    private final Terminal terminal;

    /** Null for standard output. */
    private final @Nullable NewFile file;

    /** Checks that the destination can be written, before the cluster is queried. */
    public ExportTarget(Path path, boolean overwrite, Terminal terminal) throws CommandFailedException {
        this.path = path;
        this.terminal = terminal;
        this.file = path.equals(InputFile.STANDARD_STREAM) ? null : NewFile.at(path, overwrite);
    }

    /** Returns the destination's name for messages. */
    public String name() {
        return file == null ? "standard output" : path.toString();
    }

    /** Writes the content and returns its result. Nothing reaches the destination if producing the content fails. */
    public <T> T write(NewFile.Content<T> content) throws IOException, CommandFailedException {
        if (file != null) {
            return file.write(content);
        }
        Path temporary = Files.createTempFile("tidemark-", ".out");
        temporary.toFile().deleteOnExit(); // covers an interrupted command
        try {
            T result = content.write(temporary);
            try (Reader text = Files.newBufferedReader(temporary)) {
                text.transferTo(terminal.out());
            }
            terminal.out().flush();
            return result;
        } finally {
            Files.deleteIfExists(temporary);
        }
    }
}
