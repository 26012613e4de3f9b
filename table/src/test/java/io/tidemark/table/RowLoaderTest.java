package io.tidemark.table;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.RowKey;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Names given as bytes must follow the same rules as names given as strings. */
class RowLoaderTest {
    private static final long[] OFFSETS = {5, 6};

    @Test
    void everyCharacterHasTheSameOutcome() {
        for (char c = 0; c < 256; c++) {
            for (String name : List.of(c + "@g", "t@" + c, "t" + c + "g", "%RETRY%g" + c + "t@g")) {
                assertSameOutcome(name);
            }
        }
    }

    @Test
    void everyLengthHasTheSameOutcome() {
        for (int length = 0; length <= RowKey.LENGTH_MAX; length++) {
            String part = "x".repeat(length);
            List.of(part, part + "@g", "%DLQ%" + part + "@g", "t@" + part).forEach(RowLoaderTest::assertSameOutcome);
        }
    }

    private static void assertSameOutcome(String name) {
        OffsetTable.Builder expected = new OffsetTable.Builder();
        OffsetTable.Builder actual = new OffsetTable.Builder();
        byte[] quoted = ('"' + name + '"').getBytes(ISO_8859_1);

        String key = new RowLoader(actual, "b.1").add(quoted, 1, name.length(), OFFSETS, 2);

        assertThat(key).isEqualTo(expected.addRow("b.1", name, OFFSETS, 2));
        assertThat(actual.build(1, 1, 1, 1).summary())
                .isEqualTo(expected.build(1, 1, 1, 1).summary());
    }
}
