package io.tidemark.cli;

import static io.tidemark.cli.CommandRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.exit.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code restore} and {@code recover}, as far as they know nothing of a node's files. */
class BootstrapCommandsTest {

    private static final String AGREED = " --lose-acknowledged-commits";

    @ParameterizedTest
    @ValueSource(strings = {"restore b.json --config empty", "recover --config used" + AGREED})
    void planIsShownAndExecutedOnRequest(String command) {
        CommandRun planned = run(command);
        assertThat(planned.exitCode()).isZero();
        assertThat(planned.rows())
                .containsExactly(
                        "NODE DIRECTORY CLUSTER ID INDEX TERM TIME POSITIONS TABLE HASH",
                        "n1 /data old 4711 3 2023-11-14T22:13:20Z 5 00000000000000ff");
        assertThat(planned.err()).contains("Add --execute").doesNotContain("Bootstrapped");

        CommandRun done = run(command + " --execute --output csv");
        assertThat(done.exitCode()).isZero();
        assertThat(done.out()).startsWith("node,directory,clusterId,index,term,time,positions,tableHash\n");
        assertThat(done.err())
                .contains("Bootstrapped cluster of-" + (command.startsWith("restore") ? "b.json" : "remains"))
                .contains("5 positions", "00000000000000ff", "Start n1", "member add");
    }

    @ParameterizedTest
    @ValueSource(strings = {"restore b.json --config empty", "recover --config used" + AGREED})
    void theReasonIsPassedToTheBootstrap(String command) {
        assertThat(run(command + " --reason drill --execute").err()).contains("-for-drill with");
    }

    @Test
    void directoryInUseIsReplacedOnlyOnRequest() {
        assertThat(run("restore b.json --config used").exitCode()).isEqualTo(ExitCode.FAILED);
        CommandRun rejected = run("restore b.json --config used --execute");
        assertThat(rejected.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(rejected.err()).contains("Nothing was changed").contains("--replace");
        assertThat(run("restore b.json --config used --replace --execute").err())
                .contains("Bootstrapped cluster");
    }

    @Test
    void lossOfCommitsIsReportedAndNeedsConsent() {
        assertThat(run("recover --config used").err())
                .contains("h2:1, h3:1", "index 4711 of term 3", "2023-11-14T22:13:20Z", "will be lost")
                .contains("Nothing was changed", AGREED.strip());
        CommandRun rejected = run("recover --config used --execute");
        assertThat(rejected.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(rejected.err()).contains("Nothing was changed").contains(AGREED.strip());
    }

    @ParameterizedTest
    @ValueSource(strings = {"restore b.json --config founded", "recover --config founded"})
    void completedBootstrapIsNotRepeated(String command) {
        CommandRun result = run(command + " --execute");

        assertThat(result.exitCode()).isZero();
        assertThat(result.err()).contains("already").doesNotContain("Bootstrapped");
    }

    @ParameterizedTest
    @ValueSource(strings = {"restore b.json --replace", "recover" + AGREED})
    void objectionIsReportedAndNothingChanges(String command) {
        assertThat(run(command + " --config opposed").err()).endsWith("Nothing was changed: n2 runs.\n");
        CommandRun rejected = run(command + " --config opposed --execute");
        assertThat(rejected.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(rejected.err()).endsWith("Nothing was changed: n2 runs.\n");
    }

    @Test
    void reportsFinishingAnInterruptedBootstrap() {
        assertThat(run("restore b.json --config finished --execute").err())
                .contains("An earlier bootstrap was interrupted in /data. It is finished now.")
                .contains("Nothing else was changed: ");
    }

    @Test
    void aBackupThatCannotBeUsedIsNamed() {
        assertThat(run("restore damaged --config empty --execute"))
                .isEqualTo(new CommandRun(
                        ExitCode.FAILED, "", "tidemark: damaged: it is cut off. Nothing was changed.\n"));
    }

    @Test
    void newestLogOfAMajorityNeedsNoConsentToLoss() {
        String recover = "recover --config used --execute --other-logs ";
        assertThat(run(recover + "n2@h2:1=3:4711").err()).contains("no acknowledged commit is lost", "Bootstrapped");
        assertThat(run(recover + "n2@h2:1=2:9000,n3@h3:1=3:1").err()).contains("Bootstrapped");

        assertThat(run(recover + "n2@h2:1=3:1,n3@h3:1=3:4712").err())
                .contains("Nothing was changed", "Recover n3 instead");
        assertThat(run(recover + "n2@h2:1=4:1" + AGREED).err()).contains("Nothing was changed", "Recover n2 instead");
        assertThat(run(recover + "n1@h1:1=3:4711").err()).contains("Nothing was changed", "at least 1 other voter");
        assertThat(run(recover + "3:4711").exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"learner@h4:1=3:4711", "misspelled@h1:1=3:4711"})
    void onlyAnotherVotersLogCountsTowardsTheMajority(String entry) {
        CommandRun rejected = run("recover --config used --execute --other-logs " + entry);

        assertThat(rejected.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(rejected.err()).contains(entry + " does not count", "[h2:1, h3:1]", "Nothing was changed");
    }

    @ParameterizedTest
    @CsvSource({"empty, applied", "used, failed"})
    void aScriptGetsTheOutcome(String directory, String outcome) {
        assertThat(run("restore b.json --execute -o json --config " + directory).outcomes())
                .containsExactly("null " + outcome);
    }
}
