package io.tidemark.broker.sync.journal;

import io.tidemark.broker.sync.decision.StoredState;
import io.tidemark.broker.wire.MasterClaim;
import io.tidemark.broker.wire.Row;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;

/**
 * The codec of one standby file. Each record's checksum also covers all earlier
 * records, so a reader accepts only a prefix of a file that one writer has made. Not thread-safe.
 */
final class JournalCodec {
    /*
     * The file is a sequence of records. The first has all rows. Each later one has the whole content of the rows that have changed, where
     * a row without positions was deleted. Integers are big-endian. A string is a 16-bit length and that many bytes of modified UTF-8, as
     * Java's DataOutput.writeUTF writes it.
     *
     * A record has these fields, each with its size in bytes:
     * - 4: TMS and the version, 1
     * - 4: the length of the body
     * - 4: the CRC32 of the bodies of all records up to and including this one
     *
     * Its body follows:
     * - 8: Tidemark's revision
     * - 9 × 8: the claim: token, epoch, session, sequence, idle time in ms, mark, the mark's epoch, log position, skipped positions
     * - string: the claim's owner
     * - 1: 1 if the owner is an acting slave
     * - string: the lineage, as the master wrote it
     * - 4: the number of rows
     * - string, 4: per row: topic@group, and the number of its positions
     * - 4, 8, 1: per position of that row, by ascending queue id: the queue id, the offset, and 1 if it is held
     */

    /** "TMS" and the version. */
    private static final int MAGIC = 0x544d5301;

    private static final int RECORD_HEADER_BYTES = 3 * Integer.BYTES;
    private static final int POSITION_BYTES = Integer.BYTES + Long.BYTES + 1;

    private final CRC32 checksum = new CRC32();

    /** Returns the file's next record. The first has all rows, and each later one the rows that have changed. */
    byte[] encode(StoredState change) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeLong(change.revision);
        writeClaim(out, change.claim);
        out.writeInt(change.rows.size());
        for (Row row : change.rows.values()) {
            writeRow(out, row);
        }
        byte[] body = bytes.toByteArray();
        checksum.update(body);
        return ByteBuffer.allocate(RECORD_HEADER_BYTES + body.length)
                .putInt(MAGIC)
                .putInt(body.length)
                .putInt((int) checksum.getValue())
                .put(body)
                .array();
    }

    /**
     * Adds a file's records to a list, oldest first.
     *
     * @throws IOException at the first record that is incomplete or corrupt; the list has those before it
     */
    static void decode(byte[] file, List<StoredState> changes) throws IOException {
        CRC32 expected = new CRC32();
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(file));
        while (in.available() > 0) {
            if (in.available() < RECORD_HEADER_BYTES || in.readInt() != MAGIC) {
                throw new IOException("a record has no header of version 1");
            }
            byte[] body = new byte[readCount(in, 1)];
            int actual = in.readInt();
            expected.update(body, 0, Math.max(0, in.read(body)));
            if (actual != (int) expected.getValue()) {
                throw new IOException("a record has a wrong checksum");
            }
            changes.add(readBody(new DataInputStream(new ByteArrayInputStream(body))));
        }
    }

    private static StoredState readBody(DataInputStream in) throws IOException {
        long revision = in.readLong();
        MasterClaim claim = readClaim(in);
        Map<String, Row> rows = new HashMap<>();
        for (int count = readCount(in, 1); count > 0; count--) {
            Row row = readRow(in);
            rows.put(row.key(), row);
        }
        return new StoredState(claim, revision, rows);
    }

    private static void writeClaim(DataOutputStream out, MasterClaim claim) throws IOException {
        out.writeLong(claim.token);
        out.writeLong(claim.epoch);
        out.writeLong(claim.session);
        out.writeLong(claim.sequence);
        out.writeLong(claim.idleMillis);
        out.writeLong(claim.mark);
        out.writeLong(claim.markEpoch);
        out.writeLong(claim.logPosition);
        out.writeLong(claim.skipped);
        out.writeUTF(claim.owner);
        out.writeBoolean(claim.acting);
        out.writeUTF(claim.lineage);
    }

    private static MasterClaim readClaim(DataInputStream in) throws IOException {
        return new MasterClaim(
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readUTF(),
                in.readBoolean(),
                in.readUTF());
    }

    private static void writeRow(DataOutputStream out, Row row) throws IOException {
        out.writeUTF(row.key());
        out.writeInt(row.size());
        for (int i = 0; i < row.size(); i++) {
            out.writeInt(row.queueId(i));
            out.writeLong(row.offset(i));
            out.writeBoolean(row.held(i));
        }
    }

    private static Row readRow(DataInputStream in) throws IOException {
        String key = in.readUTF();
        int size = readCount(in, POSITION_BYTES);
        int[] queueIds = new int[size];
        long[] offsets = new long[size];
        boolean[] held = new boolean[size];
        for (int i = 0; i < size; i++) {
            queueIds[i] = in.readInt();
            offsets[i] = in.readLong();
            held[i] = in.readBoolean();
        }
        try {
            return new Row(key, false, queueIds, offsets, held);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static int readCount(DataInputStream in, int itemBytesMin) throws IOException {
        int count = in.readInt();
        if (count < 0 || count > in.available() / itemBytesMin) {
            throw new IOException("a record has count=" + count + ", but only " + in.available() + " more bytes");
        }
        return count;
    }
}
