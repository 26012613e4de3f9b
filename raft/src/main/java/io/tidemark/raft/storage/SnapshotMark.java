package io.tidemark.raft.storage;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.tidemark.table.TableSummary;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The table's index and hash, stored in JRaft's meta file of a snapshot. The checksum in consumerOffset.json shows that
 * the file is intact. This mark shows that it belongs to this snapshot and is not, for example, an older copy. JRaft
 * sends the mark to followers with the file.
 */
final class SnapshotMark {

    private SnapshotMark() {}

    static LocalFileMeta of(TableSummary summary) {
        return LocalFileMeta.newBuilder()
                .setUserMeta(ByteString.copyFromUtf8(text(summary)))
                .build();
    }

    /**
     * Compares a table with the mark.
     *
     * @param fileMeta JRaft's metadata for the table's file
     * @return the mismatch; empty if the table matches or the snapshot has no mark
     */
    static Optional<String> contradiction(@Nullable Message fileMeta, TableSummary found) {
        String marked = fileMeta instanceof LocalFileMeta meta ? text(meta) : "";
        return marked.isEmpty() || withAsciiDigits(marked).equals(text(found))
                ? Optional.empty()
                : Optional.of("it holds " + text(found) + ", but its snapshot directory is for " + marked);
    }

    /** Returns the mark without the trailing checksum of {@link SnapshotMetaFile}. */
    static String text(LocalFileMeta meta) {
        String text = meta.getUserMeta().toStringUtf8();
        int checksum = text.lastIndexOf(SnapshotMetaFile.CHECKSUM);
        return checksum < 0 ? text : text.substring(0, checksum).stripTrailing();
    }

    private static String text(TableSummary summary) {
        return "index=%s tableHash=%016x".formatted(summary.index(), summary.hash());
    }

    /** Releases up to 0.6.0 write the index with the digits of their locale. */
    private static String withAsciiDigits(String mark) {
        StringBuilder ascii = new StringBuilder();
        mark.chars().forEach(c -> ascii.appendCodePoint(Character.isDigit(c) ? '0' + Character.digit(c, 10) : c));
        return ascii.toString();
    }
}
