package io.tidemark.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.google.protobuf.ByteString;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.TableSummary;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SnapshotMarkTest {

    @ParameterizedTest
    @ValueSource(strings = {"ar-EG", "fa-IR", "mr-IN"})
    void aMarkWithTheDigitsOfALocaleFitsOnlyItsTable(String locale) {
        OffsetTable table = new OffsetTable();
        assertThat(table.apply(1_907, 2, 1, editor -> editor.put("orders@billing", 0, 1)))
                .isOne();
        TableSummary summary = table.summary();

        assertThat(SnapshotMark.contradiction(mark(locale, 1_907, summary), summary))
                .isEmpty();
        assertThat(SnapshotMark.contradiction(mark(locale, 1_908, summary), summary))
                .isPresent();
    }

    private static LocalFileMeta mark(String locale, long index, TableSummary summary) {
        String text = String.format(Locale.forLanguageTag(locale), "index=%d tableHash=%016x", index, summary.hash());
        return LocalFileMeta.newBuilder()
                .setUserMeta(ByteString.copyFromUtf8(text))
                .build();
    }
}
