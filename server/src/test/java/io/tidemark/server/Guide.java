package io.tidemark.server;

import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A page under {@code docs}, for tests that follow its instructions. */
public final class Guide {

    private static final Pattern COMMANDS = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL);

    private final Path page;

    public Guide(String name) {
        this.page = Path.of("..", "docs", name);
    }

    /** Returns the first group of every match on the page, concatenated. */
    public String blocks(Pattern pattern) throws IOException {
        return pattern.matcher(Files.readString(page))
                .results()
                .map((MatchResult block) -> block.group(1))
                .collect(Collectors.joining());
    }

    /** Runs the page's {@code sh} code blocks in a directory and returns their output. */
    public String runCommands(Path directory) throws IOException {
        return EndedProgram.in(directory, List.of("bash", "-e", "-c", blocks(COMMANDS)))
                .requireSuccess();
    }
}
