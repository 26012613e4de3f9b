package io.tidemark.table.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class KeyIndexTest {

    /** The inverse of 0x9e3779b97f4a7c15 modulo 2^64: multiples of it are next to each other once they are multiplied by that. */
    private static final long INVERSE_OF_GOLDEN_RATIO = 0xf1de83e19937733dL;

    /** This many keys in one run of slots would take minutes. */
    private static final int KEYS = 1 << 19;

    @Test
    @Timeout(20)
    void keysThatCollideUnderAWellKnownHashAreIndexed() {
        KeyIndex index = new KeyIndex();
        for (int i = 0; i < KEYS; i++) {
            assertThat(index.numberOf(i * INVERSE_OF_GOLDEN_RATIO)).isEqualTo(i);
        }
        assertThat(index.size()).isEqualTo(KEYS);
    }
}
