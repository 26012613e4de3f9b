package io.tidemark.cli;

import static io.tidemark.cli.CommandRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.exit.ExitCode;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files of TLS that a command cannot use; none of them connects to anything. */
class TlsArgumentsTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "--tls-ca none, none: no such file",
        "--tls-cert one, one: no private key was given for this certificate; pass it with --tls-key",
        "--tls-key one, one: no certificate was given for this key; pass it with --tls-cert",
        "--tls --tls-cert one --tls-key two, one: no such file"
    })
    void unusableFileIsAUsageError(String options, String problem) {
        for (String command : new String[] {"cluster status ", "groups list "}) {
            CommandRun result = run(command + options);

            assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
            assertThat(result.err()).startsWith("tidemark: " + problem);
        }
    }

    @Test
    void theEnvironmentNamesFilesToo() {
        Path file = directory.resolve("ca.crt");

        CommandRun result =
                run(Map.of("TIDEMARK_TLS", "true", "TIDEMARK_TLS_CA", file.toString()), "cluster status --tls");

        assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(result.err()).startsWith("tidemark: " + file + ": no such file");
    }
}
