package io.tidemark.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.tls.TlsFiles;
import io.tidemark.raft.start.Troubles;
import io.tidemark.server.access.AccessControl;
import io.tidemark.server.settings.ServerSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows {@code install.md} and {@code secure.md} to create the files and settings of nodes that are not on loopback. */
class OperationsGuideTest {

    private static final Guide INSTALL = new Guide("operating/install.md");
    private static final Guide SECURE = new Guide("operating/secure.md");

    /** Matches the settings that a page writes to a node's file. */
    private static final Pattern SETTINGS =
            Pattern.compile("/etc/tidemark/\\$NODE\\.conf <<END\n(.*?)END\n", Pattern.DOTALL);

    @TempDir
    Path directory;

    @Test
    void installedNodesRejectUnauthenticatedClients() throws Exception {
        String unused = SECURE.runCommands(directory);
        String files = directory.resolve("tidemark-tls").toString();
        for (String number : List.of("1", "2", "3")) {
            String address = "10.0.0." + number;
            String settings = (INSTALL.blocks(SETTINGS) + SECURE.blocks(SETTINGS))
                    .replace("$NODE", "n" + number)
                    .replace("$ADDRESS", address)
                    .replace("/etc/tidemark/tls", files)
                    .replace("/etc/tidemark", files);
            Path conf = Files.writeString(directory.resolve("tidemark.conf"), settings);

            ServerSettings loaded = ServerSettings.load(conf, Map.of(), false);
            AccessControl access = AccessControl.by(loaded.accounts().orElseThrow(), new Troubles());
            assertThat(OpenPorts.warnings(loaded, access.servesUnauthenticated()))
                    .isEmpty();
            TlsFiles clients = loaded.listen().tls().orElseThrow().files();
            assertThat(clients.own().read().isFor(address)).isTrue();
        }
    }
}
