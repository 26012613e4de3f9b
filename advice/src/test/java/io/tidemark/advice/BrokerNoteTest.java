package io.tidemark.advice;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrokerNoteTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        REWIND | other words (reset=lost)                     | reset lost
        REWIND | reset lost: the consumer kept its own offset | reset lost
        REWIND | other words                                  | backward move
        CLAIM  | skipped: other words (topic=t)               | skipped messages
        CLAIM  | mixed-filters: other words                   | filters
        RESET  | skipped: an operator's words                 | reset
        """)
    void anEventIsNamedByItsCodesOrByTheWordsOfAnOlderJar(String kind, String reason, String title) {
        assertThat(BrokerNote.title(kind, reason)).isEqualTo(title);
    }
}
