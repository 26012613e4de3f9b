package io.tidemark.cli.exit;

import io.tidemark.advice.spelling.NearestName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine;

/** Finds the command or option that an unknown word was probably meant to be. */
final class Suggestion {

    /** The options of mqadmin and {@code kafka-consumer-groups.sh}, by the words that do their job here. */
    private static final Map<String, List<String>> OTHER_TOOLS = Map.of(
            "server", List.of("n", "namesrvAddr", "bootstrap-server"),
            "group", List.of("consumerGroup", "groupName"),
            "broker", List.of("brokerName", "brokerAddr"),
            "queue", List.of("queueId", "partition"),
            "to-datetime", List.of("s", "timestamp"),
            "to-offset", List.of("offset"),
            "shift 0", List.of("to-current"),
            "output csv", List.of("export"));

    private Suggestion() {}

    /** Returns the quoted alternatives for a word that {@code command} did not match; empty if nothing is close. */
    static Optional<String> of(CommandLine command, String word) {
        if (word.startsWith("-")) {
            return option(command, word).map(name -> "'--" + name + "'");
        }
        // A command of one of the groups, typed without its group: "status" for "cluster status".
        String nested = command.getSubcommands().values().stream()
                .filter(group -> group.getSubcommands().containsKey(word))
                .map(group -> quoted(group, word))
                .collect(Collectors.joining(" or "));
        return nested.isEmpty()
                ? NearestName.likely(word, List.copyOf(command.getSubcommands().keySet()))
                        .map(name -> quoted(command, name))
                : Optional.of(nested);
    }

    private static Optional<String> option(CommandLine command, String word) {
        List<String> names = command.getCommandSpec().optionsMap().keySet().stream()
                .filter(name -> name.startsWith("--"))
                .map(name -> name.substring(2))
                .toList();
        String typed = word.replaceFirst("^-+", "").replaceFirst("=.*", "");
        return OTHER_TOOLS.entrySet().stream()
                .filter(other -> other.getValue().contains(typed))
                .map(Map.Entry::getKey)
                .filter(words -> names.contains(words.replaceFirst(" .*", "")))
                .findFirst()
                .or(() -> NearestName.likely(typed, names));
    }

    private static String quoted(CommandLine parent, String name) {
        return "'" + parent.getCommandSpec().qualifiedName() + " " + name + "'";
    }
}
