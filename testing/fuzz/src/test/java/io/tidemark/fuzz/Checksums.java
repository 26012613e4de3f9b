package io.tidemark.fuzz;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/** Gives inputs a correct checksum. Otherwise a fuzzer would rarely get past the checksum's verification. */
public final class Checksums {

    private Checksums() {}

    /** The bytes with their CRC32C behind them, big endian. */
    public static byte[] sealed(byte[] bytes) {
        byte[] sealed = Arrays.copyOf(bytes, bytes.length + Integer.BYTES);
        ByteBuffer.wrap(sealed).putInt(bytes.length, crc32c(bytes));
        return sealed;
    }

    /** The bytes without the checksum behind them. */
    public static byte[] unsealed(byte[] sealed) {
        return Arrays.copyOf(sealed, sealed.length - Integer.BYTES);
    }

    public static int crc32c(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
