package io.tidemark.scenarios.site;

import io.tidemark.scenarios.rocketmq.MissingToolException;
import io.tidemark.scenarios.run.Recipe;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.testkit.Machine;
import io.tidemark.testkit.Release;
import io.tidemark.testkit.cluster.EndedProgram;
import java.util.List;

/** Runs every code block of the previous release's {@code docs/get-started.md} against today's package. */
public final class EarlierGuide implements Scenario {

    private final Release release = Release.predecessor();

    @Override
    public String name() {
        return "guide-" + release.version();
    }

    @Override
    public String description() {
        return "the guide of release " + release.version() + ", word for word, with today's package";
    }

    @Override
    public void run(Stage stage) throws Exception {
        Hosts.require("git");
        String page = release.commit() + ":docs/get-started.md";
        EndedProgram guide = EndedProgram.in(Machine.tree(), List.of("git", "show", page));
        if (!guide.isGood()) {
            throw new MissingToolException(
                    "needs the git history of release " + release.version() + ": " + guide.said());
        }
        // Beside the placeholders that every reader replaces, only the package's name changes.
        String today = Hosts.archive().toFile().getName().replace(".tar.gz", "");
        String text = guide.said().replace("tidemark-" + release.version(), today);
        // A release's commands must keep working, but their output may be reworded.
        GetStarted.follow(stage, new Recipe(page, text.replaceAll("(?s)```text\n.*?```", "")));
    }
}
