package io.tidemark.scenarios.lag;

import io.tidemark.testkit.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The {@code tidemark} commands in a page's code blocks.
 *
 * @param name the page's path in the source tree
 */
record ManualPage(String name, List<String> commands) {

    /** Reads the README and the pages for users, and leaves out those without commands. */
    static List<ManualPage> forUsers() throws IOException {
        List<ManualPage> pages = new ArrayList<>(List.of(read("README.md")));
        try (Stream<Path> files = Files.list(Machine.tree().resolve("docs/using"))) {
            for (Path file : files.sorted().toList()) {
                pages.add(read(Machine.tree().relativize(file).toString()));
            }
        }
        pages.removeIf(page -> page.commands().isEmpty());
        return pages;
    }

    static ManualPage read(String name) throws IOException {
        List<String> commands = new ArrayList<>();
        boolean inBlock = false;
        for (String line : Files.readAllLines(Machine.tree().resolve(name))) {
            String text = line.strip().replaceFirst("^(scripts/|sudo )", "");
            if (text.startsWith("```")) {
                inBlock = !inBlock;
            } else if (inBlock && text.startsWith("tidemark ")) {
                commands.add(text.replaceFirst(" +# .*", ""));
            }
        }
        return new ManualPage(name, commands);
    }

    /** Returns the only command that contains this text. */
    String command(String text) {
        List<String> found =
                commands.stream().filter(command -> command.contains(text)).toList();
        if (found.size() != 1) {
            throw new IllegalStateException(name + " has " + found + ", expected one command with '" + text + "'");
        }
        return found.get(0);
    }
}
