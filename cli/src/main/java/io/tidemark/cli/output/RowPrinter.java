package io.tidemark.cli.output;

import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Prints rows with a fixed set of columns. Closing it finishes the output. */
public interface RowPrinter extends Closeable {

    /**
     * Prints a row.
     *
     * @param cells one per column: a string, a number, a boolean, a list of strings, or null if unknown
     */
    void row(@Nullable Object... cells) throws IOException;
}
