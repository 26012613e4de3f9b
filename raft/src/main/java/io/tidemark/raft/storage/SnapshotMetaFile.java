package io.tidemark.raft.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.entity.LocalStorageOutter.LocalSnapshotPbMeta;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * JRaft's meta file of a snapshot, {@code __raft_snapshot_meta}. It contains the index, the term and the members, which
 * a node uses once its log starts after the snapshot. JRaft does not verify the file. So Tidemark stores a checksum
 * after the {@link SnapshotMark}, in the user metadata of the table's file:
 *
 * <pre>
 * length of the name, 4 bytes      "jraft.LocalSnapshotPbMeta"
 * length of the message, 4 bytes   the message, to the file's end:
 *     meta                         index, term, members
 *     files                        consumerOffset.json, with user_meta = its TableMark and "crc32c=xxxxxxxx" of the bytes of meta and mark
 * </pre>
 *
 * <p>A file without a checksum is in an older format and is accepted.
 */
final class SnapshotMetaFile {

    private static final String NAME = LocalSnapshotPbMeta.getDescriptor().getFullName();

    /** The prefix of the checksum, which ends the user metadata. */
    static final String CHECKSUM = "crc32c=";

    private SnapshotMetaFile() {}

    /**
     * The file's content.
     *
     * @param table JRaft's metadata for the table's file, including its mark
     */
    record Content(SnapshotMeta meta, LocalFileMeta table) {}

    /** Returns the table file's metadata with a checksum over its mark and the snapshot's meta. */
    static LocalFileMeta sealed(SnapshotMeta meta, LocalFileMeta table) {
        String mark = SnapshotMark.text(table);
        String seal = CHECKSUM + checksum(meta, mark);
        return table.toBuilder()
                .setUserMeta(ByteString.copyFromUtf8(mark.isEmpty() ? seal : mark + " " + seal))
                .build();
    }

    /**
     * Reads and verifies a meta file.
     *
     * @throws CorruptFileException if the file is corrupt
     */
    static Content read(Path path) throws IOException {
        LocalSnapshotPbMeta content = content(path);
        if (content.getFilesCount() != 1 || !content.getFiles(0).getName().equals(DataDirectory.OFFSETS_FILE)) {
            throw new CorruptFileException(path, "it must list " + DataDirectory.OFFSETS_FILE + " and no other file");
        }
        LocalFileMeta table = content.getFiles(0).getMeta();
        String userMeta = table.getUserMeta().toStringUtf8();
        if (!userMeta.isEmpty() && !sealed(content.getMeta(), table).equals(table)) {
            throw new CorruptFileException(path, "its checksum does not match its content");
        }
        return new Content(content.getMeta(), table);
    }

    /** Writes and fsyncs a meta file for a table with this {@link SnapshotMark}. */
    static void write(Path path, SnapshotMeta meta, String mark) throws IOException {
        LocalFileMeta table = LocalFileMeta.newBuilder()
                .setUserMeta(ByteString.copyFromUtf8(mark))
                .build();
        byte[] name = NAME.getBytes(US_ASCII);
        byte[] message = LocalSnapshotPbMeta.newBuilder()
                .setMeta(meta)
                .addFiles(LocalSnapshotPbMeta.File.newBuilder()
                        .setName(DataDirectory.OFFSETS_FILE)
                        .setMeta(sealed(meta, table)))
                .build()
                .toByteArray();
        DurableFiles.replace(
                path,
                ByteBuffer.allocate(2 * Integer.BYTES + name.length + message.length)
                        .putInt(name.length)
                        .put(name)
                        .putInt(message.length)
                        .put(message)
                        .array());
    }

    private static String checksum(SnapshotMeta meta, String mark) {
        CRC32C checksum = new CRC32C();
        checksum.update(meta.toByteArray());
        checksum.update(mark.getBytes(UTF_8));
        return String.format("%08x", checksum.getValue());
    }

    private static LocalSnapshotPbMeta content(Path path) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(path));
        if (!nextPart(path, bytes).toString(US_ASCII).equals(NAME)) {
            throw new CorruptFileException(path, "it is not a " + NAME);
        }
        ByteString message = nextPart(path, bytes);
        if (bytes.hasRemaining()) {
            throw new CorruptFileException(path, "it has trailing bytes");
        }
        try {
            return LocalSnapshotPbMeta.parseFrom(message);
        } catch (InvalidProtocolBufferException e) {
            throw new CorruptFileException(path, "its message cannot be read: " + e.getMessage());
        }
    }

    private static ByteString nextPart(Path path, ByteBuffer bytes) throws CorruptFileException {
        int length = bytes.remaining() < Integer.BYTES ? -1 : bytes.getInt();
        if (length < 0 || length > bytes.remaining()) {
            throw new CorruptFileException(path, "it is truncated");
        }
        ByteString part = ByteString.copyFrom(bytes.slice().limit(length));
        bytes.position(bytes.position() + length);
        return part;
    }
}
