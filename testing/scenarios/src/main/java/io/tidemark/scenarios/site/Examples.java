package io.tidemark.scenarios.site;

import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.ShownOutput;
import io.tidemark.testkit.Machine;
import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The code blocks of a page that is not read in order. A {@code text} block shows the output of the block before it. Owned by one
 * thread.
 */
final class Examples {

    private static final Pattern EXAMPLE = Pattern.compile("```\n([^`]*)```\n(?:\n```text\n([^`]*)```\n)?");

    /** Longer than the 40 s after which a group is STALLED. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final Duration PAUSE = Duration.ofSeconds(3);

    private record Example(String heading, String command, String shown) {}

    private final List<Example> remaining = new ArrayList<>();
    private final Report report;

    Examples(String page, Report report) throws IOException {
        this.report = report;
        for (String section :
                Files.readString(Machine.tree().resolve("docs").resolve(page)).split("\n## ", -1)) {
            String heading = section.substring(0, section.indexOf('\n'));
            if (heading.equals("Alerts")) {
                break; // a site has no Prometheus
            }
            EXAMPLE.matcher(section)
                    .results()
                    .forEach(block -> remaining.add(new Example(
                            heading, block.group(1).strip(), Objects.requireNonNullElse(block.group(2), ""))));
        }
    }

    /** Runs an example once, and checks its output. If the page shows none, the command must succeed. */
    void run(String heading, String command, Function<String, EndedProgram> shell) throws InterruptedException {
        Example example = take(heading, command);
        check(example, shell.apply(example.command()));
    }

    /** As {@link #run}, for a command that changes nothing. Repeats it until the site has reached the state that the page shows. */
    void await(String heading, String command, Function<String, EndedProgram> shell) throws InterruptedException {
        Example example = take(heading, command);
        Instant deadline = Instant.now().plus(TIMEOUT);
        EndedProgram result = shell.apply(example.command());
        while (!new ShownOutput(example.shown()).isIn(result.said())
                && Instant.now().isBefore(deadline)) {
            Thread.sleep(PAUSE.toMillis());
            result = shell.apply(example.command());
        }
        check(example, result);
    }

    /** Returns the commands that have not run. */
    List<String> remaining() {
        return remaining.stream().map(Example::command).toList();
    }

    private Example take(String heading, String command) {
        Example found = remaining.stream()
                .filter(example ->
                        example.heading().contains(heading) && example.command().contains(command))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no section '" + heading + "' has '" + command + "'"));
        remaining.remove(found);
        return found;
    }

    /** Also logs the whole output, from which the page's blocks are copied. */
    private void check(Example example, EndedProgram result) throws InterruptedException {
        report.note(example.command() + " exited with code " + result.code() + ":\n" + result.said());
        report.check(
                example.heading() + ": " + example.command(),
                () -> new ShownOutput(example.shown())
                        .requireIn(example.shown().isEmpty() ? result.requireSuccess() : result.said()));
    }
}
