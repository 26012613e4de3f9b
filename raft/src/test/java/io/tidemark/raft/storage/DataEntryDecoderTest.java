package io.tidemark.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.codec.v2.V2Decoder;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** The shortcut around protobuf must give the same results as JRaft's decoder. */
class DataEntryDecoderTest {
    @Test
    void takesWhatJRaftWritesForNumbersOfEveryLength() {
        for (int bits = 0; bits < 63; bits++) {
            LogEntry entry = LogFixture.entry(1L << bits, Long.MAX_VALUE >> bits);
            entry.setData(ByteBuffer.allocate(1 << (bits % 17)));
            byte[] stored = StoredEntry.encode(entry);

            assertThat(DataEntryDecoder.decode(stored, stored.length - Integer.BYTES))
                    .isEqualTo(entry);
        }
    }

    @Test
    void everyChangedByteIsLeftToJRaftOrHasTheSameResult() {
        byte[] stored = StoredEntry.encode(LogFixture.entry(300, 2));
        int length = stored.length - Integer.BYTES;
        for (int at = 0; at < length; at++) {
            assertThat(DataEntryDecoder.decode(stored, at)).as("cut at %d", at).isNull();
            for (int value = 0; value < 256; value++) {
                byte[] changed = Arrays.copyOf(stored, length);
                changed[at] = (byte) value;
                LogEntry entry = DataEntryDecoder.decode(changed, length);
                if (entry != null) {
                    assertThat(entry).isEqualTo(V2Decoder.INSTANCE.decode(changed));
                }
            }
        }
    }
}
