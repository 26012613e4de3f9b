package io.tidemark.cli.exit;

import io.tidemark.core.spelling.NearestName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine;

/** Finds the command or option that an unknown word was probably meant to be. */
final class Suggestion {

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
        return NearestName.likely(word.replaceFirst("^-+", "").replaceFirst("=.*", ""), names);
    }

    private static String quoted(CommandLine parent, String name) {
        return "'" + parent.getCommandSpec().qualifiedName() + " " + name + "'";
    }
}
