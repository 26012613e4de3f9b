package io.tidemark.table;

import java.util.stream.LongStream;

/** Seeds of random tests: always the same, or the one that {@code -Dtidemark.seed=N} asks to see again. */
public final class Seeds {

    private Seeds() {}

    /** The source of a parameterized test's seeds. */
    public static LongStream seeds() {
        Long wanted = Long.getLong("tidemark.seed");
        return wanted == null ? LongStream.rangeClosed(1, 5) : LongStream.of(wanted);
    }
}
