package io.tidemark.core.snapshot;

import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;

/** Remembers whether its parser has asked for more text than there is. Not thread-safe. */
final class EndAwareReader extends FilterReader {

    private boolean exhausted;

    EndAwareReader(Reader text) {
        super(text);
    }

    @Override
    public int read(char[] target, int from, int length) throws IOException {
        int count = super.read(target, from, length);
        exhausted |= count < 0;
        return count;
    }

    boolean isExhausted() {
        return exhausted;
    }
}
