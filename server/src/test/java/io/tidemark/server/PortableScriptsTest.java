package io.tidemark.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches the scripts that users run for constructs that macOS, with bash 3.2 and BSD tools, is known to lack. */
class PortableScriptsTest {

    private static final List<String> LINUX_ONLY =
            List.of("/proc/", "\\b(setsid|flock|nproc|realpath|tac)\\b", "(^|[;|&(]) *timeout ");

    private static final List<String> GNU_FLAGS = List.of(
            "\\breadlink -[efm]",
            "\\bsed -[a-zA-Z]*[irz]",
            "\\bgrep -[a-zA-Z]*P",
            "\\bstat -c",
            "\\bdate -d",
            "\\b(cp|ln|ls|mkdir|mktemp|mv|ps|rm|sed|sort|tail) --[a-z]");

    private static final List<String> BASH_4 = List.of(
            "\\b(mapfile|readarray|coproc|BASHPID|EPOCHSECONDS|EPOCHREALTIME)\\b",
            "\\b(declare|local|readonly) -[a-z]*[Agn]",
            "\\$\\{\\w+(,|\\^|@[A-Za-z]|\\[-)",
            "\\[\\[ -v |\\bwait -n|&>>|\\|&|;&",
            "[=!]= [@+!?*]\\(");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "quickstart",
                "package",
                "dev/build",
                "dev/lint",
                "test",
                "dev/examples",
                "failover",
                "dev/fuzz",
                "cluster",
                "server",
                "tidemark",
                "start-cache",
                "site",
                "lib/site/authority.sh",
                "lib/site/directories.sh",
                "lib/site/secrets.sh",
                "lib/start-cache.sh",
                "lib/java.sh",
                "lib/toolchain.sh"
            })
    void scriptUsesNothingThatMacOsLacks(String script) throws IOException {
        List<String> code = Files.readAllLines(Path.of("../scripts", script)).stream()
                .filter(line -> !line.strip().startsWith("#"))
                .toList();

        for (List<String> patterns : List.of(LINUX_ONLY, GNU_FLAGS, BASH_4)) {
            assertThat(code)
                    .filteredOn(Pattern.compile(String.join("|", patterns)).asPredicate())
                    .isEmpty();
        }
    }
}
