package io.tidemark.core.protocol.lag;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.core.protocol.BodyReader;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EncodedMapTest {
    private int decodedValues;

    /** Returns a map from each name to its index. */
    private Map<String, Long> mapOf(String... names) {
        ByteWriter out = new ByteWriter(64);
        for (int i = 0; i < names.length; i++) {
            out.text(names[i]);
            out.varint(i);
        }
        byte[] bytes = out.take();
        BodyReader in = new BodyReader(bytes, 0);
        return new EncodedMap<>(bytes, in, names.length, name -> in.varint(), at -> {
            decodedValues++;
            return at.varint();
        });
    }

    /** A node looks up every row of its table in a report, and most rows are not in it. */
    @Test
    void aLookupOfAMissingNameDecodesNoValue() {
        Map<String, Long> map = mapOf("orders", "refunds", "Aa");

        assertThat(map.getOrDefault("audit", -1L)).isEqualTo(-1);
        // This name has the hash code of "Aa".
        assertThat(map.containsKey("BB")).isFalse();
        assertThat(decodedValues).isZero();
    }

    @Test
    void aLookupDecodesOnlyItsOwnValue() {
        Map<String, Long> map = mapOf("orders", "refunds", "Aa", "BB");

        assertThat(map.containsKey("Aa")).isTrue();
        assertThat(decodedValues).isEqualTo(1);
        assertThat(map.getOrDefault("BB", -1L)).isEqualTo(3);
        assertThat(decodedValues).isEqualTo(2);
    }

    @Test
    void iterationDecodesEachEntryWhenItIsReached() {
        Map<String, Long> map = mapOf("orders", "refunds", "orders");

        assertThat(map.entrySet().iterator().hasNext()).isTrue();
        assertThat(decodedValues).isLessThanOrEqualTo(1);
        assertThat(map).isEqualTo(Map.of("orders", 2L, "refunds", 1L));
    }
}
