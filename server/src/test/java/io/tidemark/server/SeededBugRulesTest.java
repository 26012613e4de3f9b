package io.tidemark.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The seeded bugs of {@code scripts/failover bugs} fit the server: Byteman says nothing of a rule whose method is gone. */
class SeededBugRulesTest {

    private static final Pattern TARGET = Pattern.compile("CLASS (\\S+)\\s+METHOD (\\w+)");

    static List<Path> scripts() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("..", "testing", "failover", "src", "bugs"))) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void eachRuleNamesAMethodThatExists(Path script) throws Exception {
        List<MatchResult> targets =
                TARGET.matcher(Files.readString(script)).results().toList();

        assertThat(targets).isNotEmpty();
        for (MatchResult target : targets) {
            Class<?> type = Class.forName(target.group(1), false, getClass().getClassLoader());
            assertThat(type.getDeclaredMethods())
                    .as("methods of %s", type)
                    .extracting(Method::getName)
                    .contains(target.group(2));
        }
    }
}
