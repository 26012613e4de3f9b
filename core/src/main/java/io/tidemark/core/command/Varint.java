package io.tidemark.core.command;

/**
 * The variable-length encoding of a non-negative number: seven bits per byte, least significant first, with the high
 * bit set on every byte but the last. Only the shortest encoding is valid, so a multi-byte varint never ends in 0.
 */
final class Varint {

    /** Maximum encoded size of a non-negative {@code long}, in bytes. */
    static final int LONG_BYTES_MAX = 9;

    /** Maximum encoded size of a number below 2^21, in bytes. */
    static final int SHORT_BYTES_MAX = 3;

    private Varint() {}

    /** Returns the encoded size of {@code value}, in bytes. */
    static int bytes(long value) {
        return (Long.SIZE + 6 - Long.numberOfLeadingZeros(value | 1)) / 7;
    }
}
