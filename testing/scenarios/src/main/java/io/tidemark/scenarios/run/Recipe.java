package io.tidemark.scenarios.run;

import io.tidemark.testkit.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A page under {@code docs}, whose code blocks are taken in order. A {@code text} block shows output. Owned by one thread. */
public final class Recipe {

    private static final Pattern BLOCK = Pattern.compile("```\\w*\n(.*?)```", Pattern.DOTALL);

    private final String name;
    private final String text;
    private final Queue<MatchResult> blocks = new ArrayDeque<>();

    public Recipe(String name) throws IOException {
        this(name, Files.readString(Machine.tree().resolve("docs").resolve(name)));
    }

    public Recipe(String name, String text) {
        this.name = name;
        this.text = text;
        BLOCK.matcher(text)
                .results()
                .filter(block -> !block.group().startsWith("```mermaid"))
                .forEach(blocks::add);
    }

    /** Takes the next block, which must contain {@code expected}, so that no block runs on the wrong host. */
    public String next(String expected) {
        String block = blocks.isEmpty() ? null : blocks.remove().group(1);
        if (block == null || !block.contains(expected)) {
            throw new IllegalStateException(name + ": expected a block with '" + expected + "', found " + block);
        }
        return block;
    }

    /** Takes the next block if it shows output. Otherwise returns an empty output, which matches any. */
    public ShownOutput nextOutput() {
        boolean shown = !blocks.isEmpty() && blocks.element().group().startsWith("```text");
        return new ShownOutput(shown ? blocks.remove().group(1) : "");
    }

    /** Returns the blocks that have not been taken. */
    public List<String> remaining() {
        return blocks.stream().map(block -> block.group(1)).toList();
    }

    /** Returns the first group of an expression's first match. A dot also matches a line break. */
    public String find(String expression) {
        Matcher match = Pattern.compile(expression, Pattern.DOTALL).matcher(text);
        if (!match.find()) {
            throw new IllegalStateException(name + " has no match for " + expression);
        }
        return match.group(1);
    }
}
