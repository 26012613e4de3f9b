package io.tidemark.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class WarningCodeTest {

    @Test
    void aCodeDecidesWhateverTheWordsAre() {
        List<String> warnings = List.of("the log's disk is full", "other words (code=log-stalled), and more");

        assertThat(WarningCode.values())
                .filteredOn(code -> code.isIn(warnings))
                .containsExactly(WarningCode.LOG_STALLED);
        assertThat(WarningCode.LOG_FULL.isIn("other words (code=log-full)")).isTrue();
    }

    @Test
    void aCodeCanNameNodes() {
        assertThat(WarningCode.FOLLOWERS_STALLED.nodesIn(
                        List.of("other words (code=followers-stalled nodes=n2,[::1]:7912)")))
                .containsExactly("n2", "[::1]:7912");
    }
}
