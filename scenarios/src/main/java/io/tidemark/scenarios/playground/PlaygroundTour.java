package io.tidemark.scenarios.playground;

import static io.tidemark.scenarios.run.Report.requireEqual;

import io.tidemark.failover.cluster.Browser;
import io.tidemark.failover.cluster.ClusterNode;
import io.tidemark.failover.cluster.EndedProgram;
import io.tidemark.failover.cluster.JavaProcess;
import io.tidemark.failover.cluster.Signals;
import io.tidemark.failover.report.Machine;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.MissingToolException;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/**
 * Tries the playground as a new user would: opens the printed address, runs the printed commands, and presses Ctrl-C. The
 * screenshots in the docs come from here. They are saved beside the scenario's directory.
 */
public final class PlaygroundTour implements Scenario {

    private static final int PHONE_WIDTH = 390;

    @Override
    public String name() {
        return "playground-tour";
    }

    @Override
    public String description() {
        return "the playground: its page in Chromium, its five things to try, and Ctrl-C";
    }

    @Override
    public void run(Stage stage) throws Exception {
        if (!Browser.isInstalled()) {
            throw new MissingToolException(Browser.NOT_INSTALLED);
        }
        // A background job of a shell script ignores SIGINT, and so would its children.
        JavaProcess playground = JavaProcess.start(
                stage.directory(),
                new ProcessBuilder(
                        "env",
                        "--default-signal=INT",
                        Machine.tree().resolve("scripts/scenarios").toString(),
                        "playground",
                        "--minutes=15",
                        "--dir=" + stage.directory()));
        stage.<AutoCloseable>own(playground::stop);
        Awaitility.await("the playground prints its guide")
                .atMost(ClusterNode.PATIENCE.multipliedBy(3))
                .failFast(() -> !playground.process().isAlive())
                .until(() -> String.join("\n", playground.printed()).contains("Ctrl-C"));
        List<ProcessHandle> children = playground.process().descendants().toList();
        stage.report().check("every port is on loopback", () -> requireLoopback(children));
        try (Browser browser = Browser.open()) {
            new Visit(stage, browser, String.join("\n", playground.printed())).tryEverything();
        }
        stage.report().check("Ctrl-C ends all " + children.size() + " processes, the paused broker too", () -> {
            Signals.send("INT", playground.process());
            playground.awaitExit();
            Awaitility.await("the processes end")
                    .atMost(ClusterNode.PATIENCE)
                    .until(() -> children.stream().noneMatch(ProcessHandle::isAlive));
        });
    }

    private static void requireLoopback(List<ProcessHandle> processes) {
        List<String> addresses = EndedProgram.of(List.of("ss", "--listening", "--tcp", "--numeric", "--processes"))
                .said()
                .lines()
                .filter(line -> processes.stream().anyMatch(process -> line.contains("pid=" + process.pid() + ",")))
                .map(line -> line.split(" +", -1)[3])
                .toList();
        if (addresses.isEmpty() || !addresses.stream().allMatch(address -> address.contains(Installation.HOST))) {
            throw new IllegalStateException("the processes listen on " + addresses);
        }
    }

    /** @param guide what the playground has printed */
    private record Visit(Stage stage, Browser browser, String guide) {

        void tryEverything() throws IOException, InterruptedException {
            show("");
            Map<String, String> statuses =
                    Map.of(Shop.HEALTHY, "OK", Shop.SLOW, "LAGGING", Shop.STUCK, "STALLED", Shop.STOPPED, "STOPPED");
            stage.report().check("the page shows " + statuses + ", and dead letters", () -> {
                statuses.forEach(this::awaitStatus);
                awaitRow(Shop.FAILING, "dead");
            });
            saveScreenshots("groups");
            stage.report().check("1: the command line and the page name the stuck queue's consumer", () -> {
                requireContains(runStep(1), "@" + Shop.STUCK + "-1");
                show("#group=" + Shop.STUCK);
                browser.awaitText("body", "@" + Shop.STUCK + "-1");
            });
            saveScreenshots("group");
            stage.report().check("2: the stuck group moves on", () -> {
                runStep(2);
                show("");
                awaitStatus(Shop.STUCK, "OK");
            });
            stage.report().check("3: the history has both resets, and the undo brings the backlog back", () -> {
                String output = runStep(3);
                requireContains(output, "poison message");
                shell("scripts/" + find("(tidemark undo \\d+)", output) + " --execute");
                awaitStatus(Shop.STOPPED, "STOPPED");
            });
            stage.report().check("4: another node leads", () -> {
                runStep(4);
                Awaitility.await("a new leader")
                        .atMost(ClusterNode.PATIENCE)
                        .until(() -> shell("scripts/tidemark cluster status || true"), out -> out.contains("LEADER"));
                show("#view=cluster");
                browser.awaitText("body", "broker-a");
            });
            saveScreenshots("cluster");
            stage.report().check("5: the groups of the paused broker are unknown", () -> {
                runStep(5);
                show("");
                awaitRow(Shop.HEALTHY, "unknown");
            });
            saveScreenshots("unknown");
        }

        private void show(String fragment) throws IOException {
            browser.show(URI.create(find("(http://\\S+/)", guide) + fragment));
        }

        private void awaitStatus(String group, String status) {
            awaitInRow(group, "dataset.status", status);
        }

        private void awaitRow(String group, String text) {
            awaitInRow(group, "innerText.toLowerCase()", text);
        }

        private void awaitInRow(String group, String property, String expected) {
            Awaitility.await("the row of " + group + " has " + expected)
                    .atMost(ClusterNode.PATIENCE.multipliedBy(2))
                    .until(
                            () -> browser.evaluate(
                                            "return document.querySelector(arguments[0])?." + property,
                                            "[data-group='" + group + "']")
                                    .asText(),
                            actual -> actual.contains(expected));
        }

        private void saveScreenshots(String view) throws IOException {
            browser.saveScreenshot(stage.directory().resolveSibling("playground-" + view + ".png"));
            browser.emulate(PHONE_WIDTH, "dark");
            browser.saveScreenshot(stage.directory().resolveSibling("playground-" + view + "-phone.png"));
            browser.emulate(0, "light");
        }

        /** Runs the commands that the guide prints below a number, and returns their output. */
        private String runStep(int number) throws IOException, InterruptedException {
            return shell(find("(?m)^" + number + "\\. .*\\n((?: +\\$ .*\\n)+)", guide)
                    .replace("   $ ", ""));
        }

        private String shell(String commands) throws IOException, InterruptedException {
            Path tree = Machine.tree();
            String script = "cd \"$0\"\n" + find("\\$ (export .*)", guide) + "\n" + commands;
            try (JavaProcess shell = JavaProcess.start(
                    stage.directory().resolve("shell"), new ProcessBuilder("bash", "-ec", script, tree.toString()))) {
                int code = shell.awaitExit();
                String output = String.join("\n", shell.printed());
                requireEqual("the exit code of " + commands + output + "\n", code, 0);
                return output;
            }
        }

        private static void requireContains(String text, String expected) {
            find("(" + Pattern.quote(expected) + ")", text);
        }

        private static String find(String regex, String text) {
            Matcher matcher = Pattern.compile(regex).matcher(text);
            if (!matcher.find()) {
                throw new IllegalStateException("nothing matches " + regex + " in:\n" + text);
            }
            return matcher.group(1);
        }
    }
}
