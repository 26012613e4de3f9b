package io.tidemark.dist;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testkit.Fixture;
import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Today's {@code bin/site} updates the site's directory that each release wrote. */
class ReleasedSiteTest {

    @TempDir
    static Path installation;

    @BeforeAll
    static void unpack() {
        run(installation, "tar", "-xzf", System.getProperty("tidemark.package"), "--strip-components=1");
    }

    static List<Fixture> fixtures() {
        return Fixture.since("0.6.0");
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void aSiteGainsANodeAndKeepsItsKeysSecretsAndAccounts(Fixture fixture, @TempDir Path directory) throws IOException {
        fixture.unpack("site.tar.gz", directory.resolve("released"));
        fixture.unpack("site.tar.gz", directory);
        Path released = directory.resolve("released/site");
        Path site = directory.resolve("site");

        run(directory, installation.resolve("bin/site").toString(), "site", "--nodes", "tm4.test");

        List<Path> credentials;
        try (Stream<Path> files = Files.walk(released)) {
            credentials = files.filter(file -> file.toString().matches(".*\\.(key|crt|secret)"))
                    .map(released::relativize)
                    .toList();
        }
        assertThat(credentials).contains(Path.of("authority/ca.key"), Path.of("authority/alice.secret"));
        assertThat(credentials)
                .allSatisfy(file -> assertThat(site.resolve(file)).hasSameBinaryContentAs(released.resolve(file)));
        for (String node : List.of("n1", "n4")) {
            assertThat(settings(site.resolve(node + "/accounts.conf")))
                    .containsAll(settings(released.resolve("n1/accounts.conf")));
            assertThat(settings(site.resolve(node + "/" + node + ".conf")))
                    .contains("members=n1=tm1.test:7912,n2=tm2.test:7912,n3=tm3.test:7912,n4=tm4.test:7912");
        }
        // The fixtures' certificates expire.
        run(site, "openssl", "verify", "-no_check_time", "-CAfile", "../released/site/n1/ca.crt", "n4/n4.crt");
    }

    private static List<String> settings(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }

    private static void run(Path directory, String... command) {
        EndedProgram.in(directory, List.of(command)).requireSuccess();
    }
}
