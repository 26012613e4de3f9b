package io.tidemark.dist;

import static java.util.stream.Collectors.joining;

import io.tidemark.cli.TidemarkCommand;
import io.tidemark.cli.connect.BrokerAccess;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.output.Terminal;
import io.tidemark.testkit.ReferencePage;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the manual's list of commands and options from their help texts. */
class CommandReferenceTest {

    /** An option that this many commands have in the same words is explained once. */
    private static final int SHARED_MIN = 3;

    @Test
    void listOfCommandsIsCurrent() throws IOException {
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        Terminal terminal = new Terminal(nowhere, nowhere, false, false, Map.of(), () -> false);
        List<CommandSpec> commands =
                leaves(TidemarkCommand.commandLine(terminal).getCommandSpec()).toList();
        List<String> allRows = commands.stream()
                .flatMap(CommandReferenceTest::arguments)
                .map(CommandReferenceTest::row)
                .toList();
        Set<String> shared = new LinkedHashSet<>(allRows);
        shared.removeIf(row -> allRows.stream().filter(row::equals).count() < SHARED_MIN);

        List<String> lines = new ArrayList<>(table(List.copyOf(shared)));
        commands.forEach(command -> lines.addAll(section(command, shared)));

        ReferencePage page = new ReferencePage("docs/reference/cli.md");
        page.setRest(
                "These options are shared by many commands. Each command's section names those that it has.", lines);
        page.requireCurrent();
    }

    private static Stream<CommandSpec> leaves(CommandSpec command) {
        return command.subcommands().isEmpty()
                ? Stream.of(command)
                : command.subcommands().values().stream()
                        .map(CommandLine::getCommandSpec)
                        .distinct()
                        .filter(subcommand -> !subcommand.usageMessage().hidden())
                        .flatMap(CommandReferenceTest::leaves);
    }

    private static Stream<ArgSpec> arguments(CommandSpec command) {
        return Stream.<ArgSpec>concat(
                        command.positionalParameters().stream(),
                        command.options().stream().filter(option -> !option.usageHelp() && !option.versionHelp()))
                .filter(argument -> !argument.hidden());
    }

    private static List<String> section(CommandSpec command, Set<String> shared) {
        List<String> lines = new ArrayList<>(List.of(
                "",
                "### " + command.qualifiedName(),
                "",
                markdown(command.usageMessage().description())));
        lines.addAll(table(arguments(command)
                .map(CommandReferenceTest::row)
                .filter(row -> !shared.contains(row))
                .toList()));
        Set<String> connection = names(new Servers());
        Set<String> brokers = names(new BrokerAccess());
        String others = arguments(command)
                .filter(argument -> shared.contains(row(argument)))
                .map(argument -> argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel())
                .map(name -> connection.contains(name)
                        ? "`--server` and the other connection options"
                        : brokers.contains(name) ? "`--broker-*`" : "`" + name + "`")
                .distinct()
                .collect(joining(", "));
        if (!others.isEmpty()) {
            lines.addAll(List.of("", "It also takes " + others + "."));
        }
        return lines;
    }

    private static Set<String> names(Object options) {
        return CommandSpec.forAnnotatedObject(options).optionsMap().keySet();
    }

    private static List<String> table(List<String> rows) {
        return rows.isEmpty()
                ? rows
                : Stream.concat(Stream.of("", "| Argument | Meaning |", "| --- | --- |"), rows.stream())
                        .toList();
    }

    private static String row(ArgSpec argument) {
        String name = argument.paramLabel();
        if (argument instanceof OptionSpec option) {
            name = String.join("`, `", option.names()) + (option.arity().max() > 0 ? " " + name : "");
        }
        return "| `" + name.replace("|", "\\|") + "` | " + markdown(argument.description()) + " |";
    }

    /** Shows options, quoted commands and patterns as code. */
    private static String markdown(String... lines) {
        return Arrays.stream(lines)
                .map(line -> line.formatted().replace('\n', ' '))
                .collect(joining(" "))
                .replaceAll("(?<!\\w)'([^']+)'(?!\\w)|(--[a-z][a-z*-]*|\\S*\\*[^\\s,.]*)", "`$1$2`")
                .replace("|", "\\|");
    }
}
