package io.tidemark.scenarios.playground;

import static io.tidemark.scenarios.run.Report.requireEqual;

import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.MissingToolException;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.testkit.Machine;
import io.tidemark.testkit.cluster.Browser;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.EndedProgram;
import io.tidemark.testkit.cluster.JavaProcess;
import io.tidemark.testkit.cluster.Signals;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/**
 * Tries the playground as a new user would: opens the printed address, runs the printed commands, and presses Ctrl-C. The
 * screenshots in the docs come from here. They are saved beside the scenario's directory.
 */
public final class PlaygroundTour implements Scenario {

    private static final int PHONE_WIDTH = 390;

    /** A command on a line of its own, or after a colon. */
    private static final String SUGGESTION = "(?m)(?:^ *|: )((?:tidemark|mqadmin|sh bin/mqadmin) .*)";

    @Override
    public String name() {
        return "playground-tour";
    }

    @Override
    public String description() {
        return "the playground: its page in Chromium, its things to try, and Ctrl-C";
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
                        Machine.tree().resolve("scripts/dev/scenarios").toString(),
                        "playground",
                        "--minutes=15",
                        "--dir=" + stage.directory().resolve("a user's directory")));
        stage.<AutoCloseable>own(playground::stop);
        Awaitility.await("the playground prints its guide")
                .atMost(ClusterNode.PATIENCE.multipliedBy(3))
                .failFast(() -> !playground.process().isAlive())
                .until(() -> String.join("\n", playground.printed()).contains("Ctrl-C"));
        stage.report()
                .check(
                        "every port is on loopback",
                        () -> requireLoopback(playground.process().descendants().toList()));
        try (Browser browser = Browser.open()) {
            new Visit(stage, browser, playground).tryEverything();
        }
        List<ProcessHandle> children = playground.process().descendants().toList();
        stage.report().check("Ctrl-C ends all " + children.size() + " processes, the paused brokers too", () -> {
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

    private record Visit(Stage stage, Browser browser, JavaProcess playground) {

        void tryEverything() throws IOException, InterruptedException {
            readReport();
            inspectGroups();
            resetGroups();
            failOver();
            breakServers();
        }

        private void readReport() throws InterruptedException {
            stage.report().check("1: the overview and the report show the broker and what is at stake", () -> {
                show("");
                browser.awaitText("#overview .figures", "Brokers protected\n1 of 1");
                requireContains(runStep(1), "Every broker is protected");
                show("#view=report");
                browser.awaitText("#report-conclusion", "Every broker is protected");
            });
        }

        private void inspectGroups() throws IOException, InterruptedException {
            show("#view=groups");
            Map<String, String> statuses = Map.of(
                    Shop.HEALTHY,
                    "OK",
                    Shop.SLOW,
                    "LAGGING",
                    Shop.STUCK,
                    "STALLED",
                    Shop.STOPPED,
                    "STOPPED",
                    Shop.FAILING,
                    "FAILING");
            stage.report().check("the page shows " + statuses, () -> statuses.forEach(this::awaitStatus));
            saveScreenshots("groups");
            stage.report().check("2: the command line and the page name the stuck queue's consumer", () -> {
                String output = runStep(2);
                requireContains(output, "@" + Shop.STUCK + "-1");
                requireContains(output, "Diff Total");
                pasteSuggestions(output);
                show("#group=" + Shop.STUCK);
                browser.awaitText("body", "@" + Shop.STUCK + "-1");
            });
            saveScreenshots("group");
            stage.report().check("the page's commands for the stuck and the stopped group work", () -> {
                String output = pasteFromPage("queryMsgByOffset");
                requireContains(output, "#Consumer Properties#");
                requireContains(output, "Queue Offset:");
                show("#group=" + Shop.STOPPED);
                requireContains(pasteFromPage("offsets delete"), "--execute");
            });
        }

        private void resetGroups() throws InterruptedException {
            stage.report().check("3: the stuck group moves on", () -> {
                pasteSuggestions(runStep(3));
                show("#view=groups");
                awaitStatus(Shop.STUCK, "OK");
            });
            stage.report().check("4: the history has both resets, and the undo brings the backlog back", () -> {
                String output = runStep(4);
                find("(poison\\s+message)", output);
                String undo = find("To undo: (.*)", output);
                requireContains(shell(undo), "--execute");
                shell(undo + " --execute");
                awaitStatus(Shop.STOPPED, "STOPPED");
            });
        }

        private void failOver() throws IOException, InterruptedException {
            stage.report().check("5: the broker is protected, and its slave takes over", () -> {
                find("\\b(PROTECTED)", runStep(5));
                playground.await("the playground names the new master", () -> guide().contains("The new master is"));
            });
            stage.report().check("6: the history has the promotion, and the protection returns", () -> {
                String output = runStep(6);
                find("(failed over from)", output);
                find("(avoided\\s+[1-9][0-9,]*\\s+repeated)", output);
                requireContains(guide(), "Restarting " + SupervisedPair.NAME);
                awaitStatus(Shop.HEALTHY, "OK");
                show("#view=brokers");
                browser.awaitText("#protection tbody", "Protected");
            });
            saveScreenshots("brokers");
            show("");
            browser.awaitText("#overview-changes", "failed over from");
            saveScreenshots("overview");
        }

        private void breakServers() throws IOException, InterruptedException {
            stage.report().check("7: another node leads", () -> {
                runStep(7);
                Awaitility.await("a new leader")
                        .atMost(ClusterNode.PATIENCE)
                        .until(() -> shell("tidemark cluster status || true"), out -> out.contains("LEADER"));
                show("#view=cluster");
                browser.awaitText("#cluster", "n1");
            });
            saveScreenshots("cluster");
            stage.report().check("8: the groups of the paused brokers are unknown", () -> {
                runStep(8);
                show("#view=groups");
                awaitRow(Shop.HEALTHY, "unknown");
            });
            saveScreenshots("unknown");
            stage.report().check("9: the brokers resume", () -> {
                runStep(9);
                shell("tidemark brokers check --wait 80s");
                awaitStatus(Shop.HEALTHY, "OK");
            });
            runStep(8); // Ctrl-C must also end a paused process.
        }

        private String guide() {
            return String.join("\n", playground.printed());
        }

        /** Waits until the page's next steps contain a text, runs their commands, and returns the output. */
        private String pasteFromPage(String expected) throws IOException, InterruptedException {
            browser.awaitText("#steps", expected);
            return shell(browser.evaluate(
                            "return [...document.querySelectorAll('#steps ul code')].map(c => c.textContent).join('\\n')")
                    .asText());
        }

        /** Runs the commands that another command has printed. There must be at least one. */
        private void pasteSuggestions(String output) throws IOException, InterruptedException {
            find(SUGGESTION, output);
            for (MatchResult suggestion :
                    Pattern.compile(SUGGESTION).matcher(output).results().toList()) {
                shell(suggestion.group(1));
            }
        }

        private void show(String fragment) throws IOException {
            browser.show(URI.create(find("(http://\\S+/)", guide()) + fragment));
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
            return shell(find("(?m)^" + number + "\\. .*\\n((?: +\\$ .*\\n)+)", guide())
                    .replace("   $ ", ""));
        }

        private String shell(String commands) throws IOException, InterruptedException {
            String script = find("\\$ (cd .*)", guide()) + "\n" + commands;
            try (JavaProcess shell =
                    JavaProcess.start(stage.directory().resolve("shell"), new ProcessBuilder("bash", "-ec", script))) {
                int code = shell.awaitExit();
                String output = String.join("\n", shell.printed());
                requireEqual("the exit code of " + commands + output + "\n", code, 0);
                // mqadmin exits with code 0 even if it fails.
                requireEqual("mqadmin has failed in " + output, output.contains("SubCommandException"), false);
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
