package io.tidemark.cli;

import static io.tidemark.cli.CommandRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.RequestSigner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AccountArgumentsTest {

    private static final String SECRET = "q7/Gc2Rk0aXwN1pV";

    @TempDir
    Path directory;

    @Test
    void everyRequestOfACommandIsSigned() throws IOException {
        Path secret = secret("rw-------");
        try (TableNode node = new TableNode()) {
            CommandRun result =
                    node.run("offsets set --group g --topic t --queue 0 --offset 1 --execute --access-key ops"
                            + " --secret-key-file " + secret);

            assertThat(result.exitCode()).as(result.err()).isZero();
            assertThat(node.requests()).isNotEmpty().allSatisfy(request -> {
                assertThat(request.extFields().get("AccessKey")).isEqualTo("ops");
                assertThat(new RequestSigner(SECRET).hasSigned(request)).isTrue();
            });
            assertThat(result.err()).doesNotContain("IS WORLD-READABLE");
        }
    }

    @Test
    void readsAccountFromEnvironmentAndWarnsOfWorldReadableSecret() throws IOException {
        Path secret = secret("rw-r--r--");
        try (TableNode node = new TableNode()) {
            CommandRun result = run(
                    Map.of(
                            "TIDEMARK_ACCESS_KEY", "ops",
                            "TIDEMARK_SECRET_KEY_FILE", secret.toString(),
                            "TIDEMARK_SERVERS", node.address()),
                    "member list");

            assertThat(result.exitCode()).as(result.err()).isZero();
            assertThat(node.requests())
                    .allSatisfy(request -> assertThat(new RequestSigner(SECRET).hasSigned(request))
                            .isTrue());
            assertThat(result.err()).containsOnlyOnce("IS WORLD-READABLE").doesNotContain(SECRET);
        }
    }

    @Test
    void byteOrderMarkIsNotPartOfTheSecret() throws IOException {
        Path secret = Files.writeString(secret("rw-------"), "\uFEFF" + SECRET + "\r\n");
        try (TableNode node = new TableNode()) {
            node.run("member list --access-key ops --secret-key-file " + secret);

            assertThat(node.requests()).isNotEmpty().allMatch(new RequestSigner(SECRET)::hasSigned);
        }
    }

    private Path secret(String mode) throws IOException {
        Path file = Files.writeString(directory.resolve("secret"), SECRET + "\n");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }
}
