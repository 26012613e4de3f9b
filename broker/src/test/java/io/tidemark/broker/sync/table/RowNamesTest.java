package io.tidemark.broker.sync.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.core.offset.PositionKey;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RowNamesTest {
    static Stream<String> names() {
        return Stream.of("", "%RETRY%", "%DLQ%")
                .flatMap(prefix -> Stream.concat(
                        Stream.of("", "a", "a.b", "a+b", "a b", "a|b-c_%", "\u4e1c")
                                .map(rest -> prefix + rest),
                        Stream.of(127, 128, 255, 256, 390, 391)
                                .map(length -> prefix + "x".repeat(length - prefix.length()))));
    }

    @ParameterizedTest
    @MethodSource("names")
    void aRowIsStorableIfTheNodesAcceptItsNames(String name) {
        assertThat(RowNames.isStorable(RowNames.of(name, "g")))
                .isEqualTo(catchThrowable(() -> PositionKey.of("b", name, "g", 0)) == null);
        assertThat(RowNames.isStorable(RowNames.of("t", name)))
                .isEqualTo(catchThrowable(() -> PositionKey.of("b", "t", name, 0)) == null);
    }
}
