package io.tidemark.dist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.testkit.Machine;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code docs/try-the-store.md} word for word. Namespaces give it its fixed ports, and end its processes. */
class StorePageTest {

    @Test
    void theCommandsPrintWhatThePageShows(@TempDir Path root) throws IOException {
        assumeTrue(Requirement.NETWORK.isMet(), Requirement.NETWORK.what());
        MarkdownPage page = MarkdownPage.read(Machine.tree().resolve("docs/try-the-store.md"));
        for (String built : List.of("scripts", "cli")) {
            Files.createSymbolicLink(root.resolve(built), Machine.tree().resolve(built));
        }
        for (String node : List.of("conf/n1", "conf/n2", "conf/n3")) {
            Files.copy(
                    Machine.tree().resolve(node).resolve("tidemark.conf"),
                    Files.createDirectories(root.resolve(node)).resolve("tidemark.conf"));
        }
        Files.writeString(root.resolve("Offsets.java"), page.blocks("java"));
        Files.writeString(root.resolve("page.sh"), "ip link set lo up\n" + page.blocks("sh"));

        String printed = EndedProgram.in(
                        root,
                        List.of("timeout -s KILL 110 unshare --net --pid --kill-child --mount-proc bash -e page.sh"
                                .split(" ")))
                .requireSuccess();

        assertThat(printed)
                .containsPattern(Stream.of(page.blocks("text").split("\\.\\.\\.|\n"))
                        .map(Pattern::quote)
                        .collect(Collectors.joining(".*?", "(?s)", "")));
    }
}
