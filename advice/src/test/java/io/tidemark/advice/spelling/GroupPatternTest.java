package io.tidemark.advice.spelling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GroupPatternTest {
    @ParameterizedTest
    @CsvSource({
        "test-*, test-, true",
        "test-*, my-test-1, false",
        "*-canary, a-canary-canary, true",
        "a?c, abc, true",
        "a?c, ac, false",
        "a|b, a, false",
        "Billing, billing, false",
        "*a*b*, xaybz, true"
    })
    void matchesWholeNames(String pattern, String group, boolean matches) {
        assertThat(new GroupPattern(pattern).matches(group)).isEqualTo(matches);
    }

    @Test
    void manyStarsNeedNoBacktracking() {
        assertThat(new GroupPattern("*a".repeat(100) + "b").matches("a".repeat(255)))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "test-.*", "^a$", "a b"})
    void rejectsWhatNoNameCanMatch(String pattern) {
        assertThatThrownBy(() -> new GroupPattern(pattern)).hasMessageContaining("such as 'test-*'");
    }
}
