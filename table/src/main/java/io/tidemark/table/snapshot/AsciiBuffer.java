package io.tidemark.table.snapshot;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Buffers ASCII text for a stream. Rows and their times are nearly all of a snapshot, and need no escaping, so they
 * bypass Jackson. That saves about a fifth of the CPU time of writing a million positions, as in {@code
 * SnapshotBenchmark}, which a node does every 5 s. Not thread-safe.
 */
final class AsciiBuffer {

    private static final int BYTES = 32 * 1024;
    private static final int DIGITS_MAX = 19;

    /** The digits of 00 to 99. */
    private static final short[] PAIRS = pairs();

    private static final VarHandle TWO_BYTES =
            MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.BIG_ENDIAN);

    private static final long[] POWERS_OF_TEN = powersOfTen();

    private final OutputStream out;
    private final byte[] bytes = new byte[BYTES];
    private int size;

    AsciiBuffer(OutputStream out) {
        this.out = out;
    }

    void append(char c) throws IOException {
        reserve(1);
        bytes[size++] = (byte) c;
    }

    /** Appends the first {@code length} characters of a row's key. */
    @SuppressWarnings("deprecation") // the only copy without an intermediate array; it is exact for ASCII
    void append(String key, int length) throws IOException {
        reserve(length);
        key.getBytes(0, length, bytes, size);
        size += length;
    }

    /** Appends a number of 0 or more. */
    void append(long number) throws IOException {
        reserve(DIGITS_MAX);
        size = put(number, size);
    }

    /** Appends a character and a position, such as <code>,"7":1234</code>. */
    void append(char before, int queueId, long offset) throws IOException {
        reserve(4 + 2 * DIGITS_MAX);
        int at = size;
        bytes[at] = (byte) before;
        bytes[at + 1] = '"';
        at = put(queueId, at + 2);
        bytes[at] = '"';
        bytes[at + 1] = ':';
        size = put(offset, at + 2);
    }

    /** Stores a number, and returns the place after it. */
    private int put(long number, int at) {
        if (number < 10) {
            bytes[at] = (byte) ('0' + number);
            return at + 1;
        }
        // 1233 / 4096 is just below the decimal logarithm of 2.
        int estimate = ((Long.SIZE - Long.numberOfLeadingZeros(number)) * 1233) >>> 12;
        int end = at + (number >= POWERS_OF_TEN[estimate] ? estimate + 1 : estimate);
        int next = end;
        long rest = number;
        while (rest >= 10) {
            long high = rest / 100;
            next -= 2;
            TWO_BYTES.set(bytes, next, PAIRS[(int) (rest - 100 * high)]);
            rest = high;
        }
        if (rest > 0) {
            bytes[at] = (byte) ('0' + rest);
        }
        return end;
    }

    /** Passes the buffered text on, without flushing the stream. */
    void drain() throws IOException {
        out.write(bytes, 0, size);
        size = 0;
    }

    private void reserve(int length) throws IOException {
        if (length > BYTES - size) {
            drain();
        }
    }

    private static short[] pairs() {
        short[] pairs = new short[100];
        for (int i = 0; i < pairs.length; i++) {
            pairs[i] = (short) (('0' + i / 10) << Byte.SIZE | ('0' + i % 10));
        }
        return pairs;
    }

    private static long[] powersOfTen() {
        long[] powers = new long[DIGITS_MAX];
        powers[0] = 1;
        for (int i = 1; i < powers.length; i++) {
            powers[i] = 10 * powers[i - 1];
        }
        return powers;
    }
}
