package io.tidemark.cli.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One position: the master's first offset, its present one, and the slave's. */
class SlaveCopyTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            t@g                 | 500 | 900 | 500 |
            t@g                 | 500 | 900 | 499 | repeat 401 messages
            t@g                 |   0 |   0 |     | new group in 1 queue
            t@g                 | 500 | 100 | 100 |
            t@g                 | 100 | 100 | 500 | skip 400 messages
            t@g                 | 500 |     |     |
            t@g@broadcast       | 500 | 900 |     |
            t@CID_RMQ_SYS_TRANS | 500 | 900 |   1 |
            t@CID_RMQ_SYS_TRANS | 500 | 900 |     | own offsets
            """)
    void slaveMustReachWhatTheMasterHadAtFirst(
            String row, long first, @Nullable Long now, @Nullable Long copied, @Nullable String lack) {
        SlaveCopy copy = new SlaveCopy(table(row, first));

        assertThat(copy.sample(table(row, now), table(row, copied))).isEqualTo(lack == null);
        if (lack != null) {
            assertThat(copy.lack()).contains(lack);
        }
    }

    private static Map<String, Map<Integer, Long>> table(String row, @Nullable Long offset) {
        return offset == null ? Map.of() : Map.of(row, Map.of(0, offset));
    }
}
