package io.tidemark.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.server.CommandLine.UsageException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandLineTest {

    @Test
    void takesOptionsInAnyOrder() throws UsageException {
        CommandLine commandLine =
                CommandLine.parse(List.of("--set", "members=n1=h:1", "--form", "--config", "a.conf", "--set", "sync="));

        assertThat(commandLine)
                .isEqualTo(
                        new CommandLine(Optional.of(Path.of("a.conf")), true, Map.of("members", "n1=h:1", "sync", "")));
    }

    @Test
    void needsNoSettingsFile() throws UsageException {
        assertThat(CommandLine.parse(List.of()).config()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    --config                      | --config needs a value
                    --config a --set              | --set needs a value
                    --config a --set key          | --set key, expected key=value
                    --config a --set =value       | --set =value, expected key=value
                    --config a --colour           | unknown option --colour
                    """)
    void reportsTheErrorAndPrintsTheUsage(String arguments, String problem) {
        assertThatThrownBy(() -> CommandLine.parse(List.of(arguments.split(" "))))
                .isInstanceOf(UsageException.class)
                .hasMessageStartingWith(problem)
                .hasMessageContaining("usage:");
    }
}
