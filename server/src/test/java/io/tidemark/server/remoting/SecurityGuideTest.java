package io.tidemark.server.remoting;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.ssl.ClientAuth;
import io.tidemark.client.ServerAddress;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.client.TlsOptions;
import io.tidemark.core.access.Account;
import io.tidemark.core.access.Accounts;
import io.tidemark.core.tls.PemFile;
import io.tidemark.server.Guide;
import io.tidemark.server.settings.ServerSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows {@code docs/operating/tls.md} and {@code docs/operating/accounts.md} exactly as written. */
class SecurityGuideTest {

    private static final Guide TLS_GUIDE = new Guide("operating/tls.md");
    private static final Guide ACCOUNTS_GUIDE = new Guide("operating/accounts.md");
    private static final Pattern SETTINGS =
            Pattern.compile("```properties\n(tls\\.(?:server|http).*?)```", Pattern.DOTALL);

    private static final Pattern ACCOUNTS =
            Pattern.compile("```\n(# /etc/tidemark/accounts.conf\n.*?)```", Pattern.DOTALL);

    /** The OID of the extended key usage clientAuth (RFC 5280). */
    private static final String CLIENT_AUTHENTICATION = "1.3.6.1.5.5.7.3.2";

    @TempDir
    Path directory;

    @Test
    void documentedCommandsAndSettingsServeATlsClient() throws Exception {
        Path files = directory;
        assertThat(TLS_GUIDE.runCommands(files)).contains("n1.crt: OK", "billing.crt: OK");
        // Otherwise an application could impersonate a node to RocketMQ clients, which do not verify host names.
        assertThat(PemFile.read(files.resolve("billing.crt"))
                        .certificates()
                        .get(0)
                        .getExtendedKeyUsage())
                .containsExactly(CLIENT_AUTHENTICATION);
        Path conf = Files.writeString(
                directory.resolve("tidemark.conf"),
                """
                nodeId=n1
                members=n1=127.0.0.1:10912
                storePathRootDir=data
                listenPort=0
                """ + TLS_GUIDE.blocks(SETTINGS).replace("/etc/tidemark/tls", files.toString()));
        ServerSettings settings = ServerSettings.load(conf, Map.of(), false);
        assertThat(settings.http().tls().orElseThrow().clientAuth()).isEqualTo(ClientAuth.REQUIRE);

        try (ServedStore served = new ServedStore(settings.listen());
                TidemarkConnection connection = TidemarkConnection.open(
                        new ServerAddress("127.0.0.1", served.listener.address().getPort()),
                        Duration.ofSeconds(20),
                        TlsOptions.trusting(files.resolve("ca.crt"))
                                .withCertificate(files.resolve("billing.crt"), files.resolve("billing.key")))) {
            assertThat(connection.status().name()).isEqualTo("n1");
        }
    }

    @Test
    void documentedAndShippedAccountsAreValid() throws Exception {
        assertThat(accounts(ACCOUNTS_GUIDE.blocks(ACCOUNTS))).containsExactly("billing", "audit", "eu");

        String commented = Files.readString(Path.of("..", "conf", "accounts.conf"));
        String used = commented
                .replaceAll("(?m)^#(\\w+\\.)", "$1")
                .replaceAll("(?m)secretKey=$", "secretKey=" + "s".repeat(16));
        assertThat(accounts(used)).containsExactly("billing", "monitor", "eu", "ops", "anonymous");
    }

    private List<String> accounts(String text) throws Exception {
        return Accounts.read(Files.writeString(directory.resolve("accounts.conf"), text)).all().stream()
                .map(Account::name)
                .toList();
    }
}
