package io.tidemark.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
    public String runCommands(Path directory) throws IOException, InterruptedException {
        Process shell = new ProcessBuilder("bash", "-e", "-c", blocks(COMMANDS))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
        assertThat(shell.waitFor()).as(output).isZero();
        return output;
    }
}
