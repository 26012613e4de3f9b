package io.tidemark.broker.simulation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads and writes scripts as text. A block has a name, a setup and events, and ends with an empty line:
 *
 * <pre>
 * a promoted slave resumes from its master's last commit
 *     CONTROLLER noCopies
 *     PRODUCE 5, CONSUME pop 2, PASS 10,
 *     CRASH, PROMOTE, CONSUME pop
 * </pre>
 *
 * <p>The setup is a {@link Setup.Replication} and the words for all that differs from {@link Setup#PLAIN} with one slave. An event is
 * an {@link Event.Kind} with an optional target, group and amount, which default to the master, the first group and 0. A line that
 * begins with {@code #} is a comment.
 */
final class ScriptText {
    private static final String INDENT = "    ";
    private static final int LINE_LENGTH_MAX = 120;

    private ScriptText() {}

    /** Returns the scripts of a text by name, in their order. */
    static Map<String, Script> parse(String text) {
        Map<String, Script> scripts = new LinkedHashMap<>();
        for (String block : text.replaceAll("(?m)^#.*\\R", "").strip().split("\\R{2,}", -1)) {
            List<String> lines = block.lines().toList();
            List<Event> events = Arrays.stream(
                            String.join(" ", lines.subList(2, lines.size())).split(",", -1))
                    .map(ScriptText::parseEvent)
                    .toList();
            if (scripts.put(lines.get(0), new Script(parseSetup(lines.get(1)), events)) != null) {
                throw new IllegalArgumentException("two scripts have the name: " + lines.get(0));
            }
        }
        return scripts;
    }

    private static List<String> words(String text) {
        return List.of(text.strip().split(" +", -1));
    }

    /** Parses the first line of {@link #format(Setup)}. */
    static Setup parseSetup(String line) {
        List<String> words = words(line);
        Setup.Replication replication = Setup.Replication.valueOf(words.get(0));
        Setup setup = new Setup(
                replication,
                replication == Setup.Replication.NONE ? 0 : words.contains("twoSlaves") ? 2 : 1,
                !words.contains("noCopies"),
                words.contains("strict"),
                words.contains("restartsQueues"),
                words.contains("transientPool"),
                Arrays.stream(Setup.Nodes.values())
                        .filter(nodes -> words.contains(nodes.name()))
                        .findAny()
                        .orElse(Setup.Nodes.CURRENT),
                !words.contains("otherClusterName"),
                Setup.Bug.NONE);
        if (!Set.copyOf(words).equals(Set.copyOf(words(format(setup))))) {
            throw new IllegalArgumentException("unknown or needless word in the setup: " + line);
        }
        return setup;
    }

    private static Event parseEvent(String text) {
        List<String> words = words(text);
        Event.Kind kind = Event.Kind.valueOf(words.get(0));
        Event.Target target = Event.Target.MASTER;
        int group = 0;
        int amount = 0;
        for (String word : words.subList(1, words.size())) {
            if (Position.GROUPS.contains(word)) {
                group = Position.GROUPS.indexOf(word);
            } else if (word.matches("[0-9]+")) {
                amount = Integer.parseInt(word);
            } else if (word.startsWith("jar=")) {
                amount = List.of(Host.Jar.values()).indexOf(Host.Jar.valueOf(word.substring("jar=".length())));
            } else {
                target = Event.Target.valueOf(word);
            }
        }
        return new Event(kind, target, group, amount);
    }

    /** Returns a block that {@link #parse} reads. It leaves out a seeded bug. */
    static String format(String name, Script script) {
        List<String> lines = new ArrayList<>();
        for (Event event : script.events()) {
            String text = format(event);
            int last = lines.size() - 1;
            if (last >= 0 && lines.get(last).length() + text.length() + 2 < LINE_LENGTH_MAX) {
                lines.set(last, lines.get(last) + ", " + text);
            } else {
                lines.add(INDENT + text);
            }
        }
        return name + "\n" + INDENT + format(script.setup()) + "\n"
                + lines.stream().collect(Collectors.joining(",\n", "", "\n"));
    }

    static String format(Setup setup) {
        return setup.replication()
                + (setup.slaves() == 2 ? " twoSlaves" : "")
                + (setup.copies() ? "" : " noCopies")
                + (setup.strict() ? " strict" : "")
                + (setup.restartsQueues() ? " restartsQueues" : "")
                + (setup.transientPool() ? " transientPool" : "")
                + (setup.nodes() == Setup.Nodes.CURRENT ? "" : " " + setup.nodes())
                + (setup.sameClusterName() ? "" : " otherClusterName");
    }

    static String format(Event event) {
        String amount = event.kind() == Event.Kind.SET_JAR
                ? " jar=" + List.of(Host.Jar.values()).get(event.amount())
                : event.amount() == 0 ? "" : " " + event.amount();
        return event.kind()
                + (event.target() == Event.Target.MASTER ? "" : " " + event.target())
                + (event.group() == 0 ? "" : " " + Position.GROUPS.get(event.group()))
                + amount;
    }
}
