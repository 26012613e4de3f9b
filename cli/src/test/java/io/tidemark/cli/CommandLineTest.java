package io.tidemark.cli;

import static io.tidemark.cli.CommandRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.RequestCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** What all commands have in common. */
class CommandLineTest {

    @ParameterizedTest
    @CsvSource({
        "BUSY, 3, try again",
        "UNAVAILABLE, 3, cluster status",
        "OUTCOME_UNKNOWN, 4, may or may not have happened",
        "NO_SPACE, 1, Free disk space",
        "INVALID_FIELD, 1, Correct",
        "HELD, 1, reset it again",
        "NO_PERMISSION, 1, --secret-key-file",
        "REFUSED, 1, Nothing was changed"
    })
    void eachErrorHasItsExitCodeAndARemedy(ErrorKind kind, int exitCode, String advice) throws IOException {
        try (TableNode node = new TableNode()) {
            node.fail(RequestCode.COMMIT_OFFSETS, 0, kind);
            CommandRun result =
                    node.run("offsets set --group g --topic t --queue 0 --offset 1 --execute --answer-timeout 1");

            assertThat(result.exitCode()).isEqualTo(exitCode);
            assertThat(result.err()).contains("as the test wants").contains(advice);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "frobnicate",
                "member",
                "groups list --server nowhere",
                "groups list --answer-timeout 0",
                "member replace --server h:1",
                "member add --server h:1",
                "member add n4 --server h:1",
                "member add n4=h --server h:1",
                "member add =h:2 --server h:1",
                "member promote --server h:1",
                "member promote n4 --timeout 0 --server h:1",
                "member remove --server h:1",
                "groups",
                "groups describe --server h:1",
                "groups clone a a --server h:1",
                "groups list --output xml",
                "offsets get --topic t",
                "offsets get --group g --queue 0",
                "offsets get --group g --broker b --all-brokers",
                "offsets set --group g --topic t --queue 0",
                "offsets set --group g --topic t --offset 1",
                "offsets set --group g --queue 0 --offset 1",
                "offsets set --topic t --queue 0 --offset 1",
                "offsets set --group g --topic t --queue zero --offset 1",
                "offsets set --group g --topic t --queue 65536 --offset 1",
                "offsets set --group g --topic t --queue 0 --offset -1",
                "offsets set --group g --topic t@ --queue 0 --offset 1",
                "offsets reset --group g --topic t",
                "offsets reset --group g --to-offset 1",
                "offsets reset --topic t --to-offset 1",
                "offsets reset --group g --topic t --to-offset -1",
                "offsets reset --group g --topic t --to-offset 1 --shift 1",
                "offsets reset --group g --topic t --all-topics --to-offset 1",
                "offsets reset --group g --all-topics --queue 0 --to-offset 1",
                "offsets reset --group g --topic t --to-latest --to-earliest",
                "offsets reset --group g --topic t --by-duration 5",
                "offsets get --group g --as-of tomorrow",
                "offsets history --group g --since 1h --until 2h",
                "undo 0",
                "offsets delete",
                "offsets export",
                "offsets import",
                "verify",
                "backup",
                "restore b.json",
                "restore --config n1.conf",
                "recover",
                "accounts",
                "accounts check",
                "groups list --access-key ops --server h:1",
                "groups list --secret-key-file none --server h:1",
                "groups list --access-key ops --secret-key-file none --server h:1",
                "dump-log",
                "dump-log . --limit 0",
                "dump-log . --from 0"
            })
    void usageErrorTakesAtMostTwoLines(String line) {
        CommandRun result = run(line);

        assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).startsWith("tidemark: ");
        assertThat(result.err().lines()).hasSizeLessThanOrEqualTo(2);
    }

    @Test
    void helpOfEveryCommandHasItsExitCodesAndAnExample() {
        List<String> commands = commands(TidemarkCommand.commandLine(new Terminal(
                new PrintWriter(new StringWriter()), new PrintWriter(new StringWriter()), false, Map.of())));
        assertThat(commands).hasSizeGreaterThan(20).allSatisfy(command -> {
            CommandRun result = run(command + " --help");
            assertThat(result.exitCode()).isZero();
            assertThat(result.out())
                    .contains("Exit codes:")
                    .contains("4   outcome unknown")
                    .contains("Example:")
                    .contains("tidemark " + command);
        });
        assertThat(run("--help").out())
                .contains("Exit codes:")
                .contains("offsets")
                .contains("dump-log");
    }

    @Test
    void everyCommandWithAPlanTakesAReason() {
        CommandLine root = TidemarkCommand.commandLine(new Terminal(
                new PrintWriter(new StringWriter()), new PrintWriter(new StringWriter()), false, Map.of()));
        assertThat(commands(root)).allSatisfy(command -> {
            CommandLine line = root;
            for (String word : command.split(" ", -1)) {
                line = Objects.requireNonNull(line.getSubcommands().get(word));
            }
            Set<String> options = line.getCommandSpec().optionsMap().keySet();
            assertThat(options.contains("--reason")).as(command).isEqualTo(options.contains("--execute"));
        });
    }

    /** The commands that do something, with their groups before them. */
    private static List<String> commands(CommandLine line) {
        List<String> commands = new ArrayList<>();
        line.getSubcommands().forEach((name, sub) -> {
            if (sub.getSubcommands().isEmpty()) {
                commands.add(name);
            }
            commands(sub).forEach(inner -> commands.add(name + " " + inner));
        });
        return commands;
    }
}
