package io.tidemark.cli;

import static io.tidemark.cli.CommandRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.exit.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AccountsCheckCommandTest {

    private static final String SECRET = "q7/Gc2Rk0aXwN1pV";

    @TempDir
    Path directory;

    @Test
    void aGoodFileIsShownWithoutItsSecrets() throws IOException {
        Path file = Files.writeString(directory.resolve("accounts.conf"), """
                ops.secretKey=%1$s
                ops.*@*=ADMIN
                ops.connectionsMax=0
                idle.secretKey=%1$s
                idle.commitsPerSecondMax=50
                idle.positionsMax=20000
                anonymous.orders*@billing=GET
                """.formatted(SECRET));

        CommandRun result = run("accounts check " + file);

        assertThat(result.exitCode()).isZero();
        assertThat(result.rows())
                .containsExactly("ACCOUNT TOPIC GROUP PERMISSION", "ops * * ADMIN", "anonymous orders* billing GET");
        assertThat(result.err())
                .contains(
                        "idle cannot read any offsets",
                        "ops has its own limit: connectionsMax=0 (unlimited)",
                        "idle has its own limit: commitsPerSecondMax=50",
                        "idle has its own limit: positionsMax=20000")
                .doesNotContain(SECRET);
    }

    @Test
    void showsTheBrokersOfAnAccount() throws IOException {
        Path file = Files.writeString(
                directory.resolve("accounts.conf"), "eu.secretKey=" + SECRET + "\neu.brokers=broker-a,eu-*\n");

        CommandRun result = run("accounts check " + file);

        assertThat(result.exitCode()).isZero();
        assertThat(result.err())
                .contains(
                        "eu may read and write all offsets of these brokers through the broker plug-in: broker-a, eu-*")
                .doesNotContain("cannot read any offsets");
    }

    @Test
    void warnsAboutAQuotedSecret() throws IOException {
        Path file = Files.writeString(directory.resolve("accounts.conf"), "ops.secretKey=\"" + SECRET + "\"\n");

        CommandRun result = run("accounts check " + file);

        assertThat(result.exitCode()).isZero();
        assertThat(result.err()).contains(":1: ops.secretKey is in quotes").doesNotContain(SECRET);
    }

    @Test
    void reportsEachInvalidLineWithTheExpectedValue() throws IOException {
        Path file = Files.writeString(directory.resolve("accounts.conf"), "ops.secretKey=short\nops.*@*=ALL\n");

        CommandRun result = run("accounts check " + file);

        assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(result.out()).isEmpty();
        assertThat(result.err().lines())
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("tidemark: " + file + ":1: ops.secretKey, expected 16"),
                        second ->
                                assertThat(second).endsWith(":2: ops.*@*, expected one of [DENY, GET, COMMIT, ADMIN]"));
    }
}
