package io.tidemark.table.command;

import io.tidemark.core.codec.ByteWriter;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Encodes commands as log entries and decodes them. The fields below are big endian.
 *
 * <pre>
 *  offset  bytes
 *       0      2  magic       0x54 0x4D, "TM"
 *       2      1  version     1
 *       3      1  type        see {@link CommandType}
 *       4      8  timeMillis  the leader's clock, milliseconds since the epoch, at least 0
 *      12    n-16 body        see {@link Command#writeBody} of each type
 *     n-4      4  CRC32C      over all bytes before it
 * </pre>
 *
 * <p>Magic, version, type and the trailing checksum keep their places in every version, so that an older node can
 * distinguish a newer entry from a corrupt one.
 */
public final class CommandCodec {
    /*
     * Each Raft log entry contains one command, which is applied atomically. JRaft adds its own envelope, and StoredEntry adds a CRC32C
     * over the data and the envelope. An entry is at most 1 MiB (1,048,576 bytes). The log also contains fenced and rejected commands,
     * which change nothing.
     *
     * The frame has these fields, each with its size in bytes. Fixed-width numbers are big-endian.
     *
     * - magic (2): 54 4D, "TM"
     * - version (1): 1
     * - type (1): 1 = CommitOffsets, 2 = ResetOffsets, 3 = ReleaseOffsets, 4 = DeleteOffsets, 5 = CloneGroup, 6 = NoOp, 7 =
     *   RaiseFormatLevel, 8 = ClaimBroker, 9 = ForgetBroker, 10 = WriteBrokerOffsets, 11 = AdvanceBrokerOffsets, 12 = Authored, 13 =
     *   RestoreOffsets, 14 = CreateBookmark, 15 = DeleteBookmark, 16 = ClaimGroup, 17 = ReleaseGroupClaim, 18 = ConditionalCommit, 19 =
     *   WriteBrokerOffsets of level 5, 20 = NoteBroker, 21 = WriteBrokerOffsets of an admin tool
     * - timeMillis (8): the leader's clock when it created the command, milliseconds since the epoch, at least 0
     * - body: by type
     * - checksum (4): CRC32C (Castagnoli) over all bytes before it
     *
     * Any change needs a new version or type, at a new format level. The magic, version, type and trailing checksum keep their places in
     * all future versions, and the maximum length stays the same. This lets an old node distinguish a newer entry from a corrupt one.
     *
     * In a body, numbers are varints and strings are ASCII. A varint has seven bits per byte, least significant first, with the high bit
     * set if another byte follows. It has at most nine bytes (63 bits), and only its shortest encoding is valid.
     *
     * A reader checks, in this order:
     *
     * 1. The length is 8 to 1,048,576 bytes, and the magic and checksum are correct. Otherwise this node's copy is corrupt
     *    (DamagedCommandException). The node stops; other nodes may have a good copy.
     * 2. The version and type are known. Otherwise the entry is unknown (UnknownCommandException): a newer member wrote it. The node stops
     *    and must be upgraded.
     * 3. The body is valid: every count fits the remaining bytes (checked before allocating), every value is in range, names are valid,
     *    and no bytes are left over. Otherwise the entry is also corrupt. No node proposes an entry with an invalid body, because the
     *    proposer decodes each entry first.
     */

    /** Maximum size of an encoded command, in bytes. */
    public static final int MAX_COMMAND_BYTES = 1 << 20;

    /** Size of the header and the checksum, in bytes. */
    static final int FRAME_BYTES = 16;

    /** Maximum encoded size of a non-negative {@code long}, in bytes. */
    static final int VARINT_BYTES_MAX = 9;

    /** Maximum encoded size of a number below 2^21, in bytes. */
    static final int SHORT_VARINT_BYTES_MAX = 3;

    private static final int MAGIC = 0x544D;
    private static final int VERSION = 1;

    private static final int VERSION_AT = 2;
    private static final int TYPE_AT = 3;
    private static final int TIME_AT = 4;
    private static final int BODY_AT = 12;
    private static final int CHECKSUM_BYTES = 4;

    /** Size of the fields that every version has: magic, version, type and checksum. */
    private static final int BYTES_MIN = TIME_AT + CHECKSUM_BYTES;

    private CommandCodec() {}

    /**
     * Encodes a command.
     *
     * @throws IllegalArgumentException if the result would exceed {@link #MAX_COMMAND_BYTES}
     */
    public static byte[] encode(Command command) {
        byte[] bytes = withoutChecksum(command).take();
        int length = bytes.length;
        if (length > MAX_COMMAND_BYTES) {
            throw new IllegalArgumentException(
                    "length=%s, expected at most %s: %s".formatted(length, MAX_COMMAND_BYTES, command));
        }
        return ByteBuffer.wrap(bytes)
                .putInt(length - CHECKSUM_BYTES, checksum(bytes))
                .array();
    }

    /** Writes an entry with zeros in place of its checksum. */
    private static ByteWriter withoutChecksum(Command command) {
        ByteWriter entry = new ByteWriter(1_024)
                .u8(MAGIC >>> Byte.SIZE)
                .u8(MAGIC)
                .u8(VERSION)
                .u8(CommandType.of(command).number())
                .u64(command.timeMillis());
        command.writeBody(entry);
        return entry.raw(new byte[CHECKSUM_BYTES]);
    }

    /**
     * Decodes a command.
     *
     * @throws DamagedCommandException if the bytes are corrupt
     * @throws UnknownCommandException if the checksum is valid, but this node does not support the version, type or
     *     format level
     */
    public static Command decode(byte[] bytes) throws CommandFormatException {
        if (bytes.length < BYTES_MIN || bytes.length > MAX_COMMAND_BYTES) {
            throw new DamagedCommandException(
                    "length=%s, expected %s to %s".formatted(bytes.length, BYTES_MIN, MAX_COMMAND_BYTES));
        }
        ByteBuffer entry = ByteBuffer.wrap(bytes);
        int magic = entry.getChar(0);
        if (magic != MAGIC) {
            throw new DamagedCommandException("magic=%04x, expected %04x".formatted(magic, MAGIC));
        }
        int written = entry.getInt(bytes.length - CHECKSUM_BYTES);
        int computed = checksum(bytes);
        if (written != computed) {
            throw new DamagedCommandException(
                    "crc32c=%08x, computed %08x over %s bytes".formatted(written, computed, bytes.length));
        }
        int version = bytes[VERSION_AT] & 0xff;
        int type = bytes[TYPE_AT] & 0xff;
        if (version != VERSION) {
            throw new UnknownCommandException(
                    "version=%s type=%s, this node knows version %s".formatted(version, type, VERSION));
        }
        return decode(CommandType.numbered(type), bytes);
    }

    /** Returns the encoded size of a command, in bytes. */
    public static int encodedBytes(Command command) {
        return withoutChecksum(command).size();
    }

    private static Command decode(CommandType type, byte[] bytes) throws CommandFormatException {
        if (bytes.length < FRAME_BYTES) {
            throw new DamagedCommandException("length=%s, expected at least %s".formatted(bytes.length, FRAME_BYTES));
        }
        long timeMillis = ByteBuffer.wrap(bytes).getLong(TIME_AT);
        if (timeMillis < 0) {
            throw new DamagedCommandException("timeMillis=" + timeMillis + ", expected 0 or more");
        }
        EntryReader body = new EntryReader(bytes, BODY_AT, bytes.length - CHECKSUM_BYTES);
        try {
            Command command = type.reader().read(timeMillis, body);
            body.end();
            return command;
        } catch (IllegalArgumentException e) {
            DamagedCommandException corrupt =
                    new DamagedCommandException("at=" + body.position() + ": " + e.getMessage());
            corrupt.initCause(e);
            throw corrupt;
        }
    }

    private static int checksum(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, bytes.length - CHECKSUM_BYTES);
        return (int) crc.getValue();
    }
}
