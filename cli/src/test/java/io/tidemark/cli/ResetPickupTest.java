package io.tidemark.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.advice.GroupAdvice;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.core.protocol.BrokerListBody.Broker;
import io.tidemark.core.protocol.JsonBody;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.lag.GroupLagBody;
import io.tidemark.core.protocol.lag.GroupLagSummary;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.core.protocol.lag.LagSeries;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a reset learns from an attached broker: its consumers, what became of the reset, and the queues without a position. */
class ResetPickupTest {

    private static final String RESET = "offsets reset -g billing -t orders --shift 1 --execute";
    private static final String DESCRIBE = "groups describe billing";

    private static final String FOLLOWED = "The reset was followed";
    private static final String WAITING = "A reset is waiting";
    private static final String LOST = "A reset was lost";

    private static final GroupLagSummary BILLING = OlderLag.summary(
            "billing", 1, 2, 1, 100_000, 100_000, GroupStatus.STALLED, 900L, 725_000L, 0, LagSeries.EMPTY);

    @AutoClose
    private final TableNode node =
            new TableNode().with("broker-b", "orders", "billing", 0, 5).with("broker-b", "orders", "model", 0, 9);

    private final AtomicInteger readsAfterChange = new AtomicInteger();

    ResetPickupTest() {
        listsBroker(true);
    }

    private void listsBroker(boolean attached) {
        node.lists(new Broker("broker-b", false, attached, "10.0.0.7:10911", 1, false, 41, 0, 0, 0));
    }

    /** @param queue returns queue 0 for the number of the read after the change, from 1; or for 0 before it */
    private void reports(IntFunction<Map<String, Object>> queue) {
        node.serves(RequestCode.DESCRIBE_GROUP_LAG, request -> {
            boolean changed = !Long.valueOf(5).equals(node.offset("broker-b", "orders", "billing", 0));
            byte[] page = JsonBody.encode(Map.of(
                    "summary",
                    BILLING,
                    "positions",
                    List.of(queue.apply(changed ? readsAfterChange.incrementAndGet() : 0)),
                    "statuses",
                    Map.of(),
                    "next",
                    "",
                    "queuesWithoutOffset",
                    List.of(queue("", "queueId", 1, "offset", -1))));
            return GroupAdvice.addTo(GroupLagBody.decode(page), "").encode();
        });
    }

    /**
     * @param state the reset's state, or "" if the node gives none
     * @param members names and values that replace those of a running group's queue
     */
    private static Map<String, Object> queue(String state, Object... members) {
        Map<String, Object> queue = new HashMap<>(
                Map.of("broker", "broker-b", "topic", "orders", "offset", 6, "status", "LAGGING", "queueEnd", 2_000));
        queue.putAll(Map.of("reportAgeMillis", 0, "consumers", 1, "client", "app\n1", "clientAddress", "host:5"));
        if (!state.isEmpty()) {
            queue.put("reset", Map.of("state", state, "client", "app\n1", "clientAddress", "host:5"));
        }
        for (int i = 0; i < members.length; i += 2) {
            queue.put((String) members[i], members[i + 1]);
        }
        return queue;
    }

    private String run(String line) {
        CommandRun result = node.run(line);
        assertThat(result.exitCode()).as(result.err()).isZero();
        return result.err();
    }

    @ParameterizedTest
    @ValueSource(strings = {RESET, DESCRIBE, "groups clone model billing --execute"})
    void saysThatAResetWasFollowed(String command) {
        reports(read -> read == 1 ? queue("waiting", "held", true) : queue("followed"));

        assertThat(run(command)).contains(FOLLOWED).doesNotContain(WAITING, LOST);
    }

    @ParameterizedTest
    @ValueSource(strings = {RESET, DESCRIBE})
    void namesTheAwaitedConsumerWhichMayOnlyPause(String command) {
        reports(read -> queue("waiting", "held", true, "status", "REWOUND", "cause", "reset-waiting"));

        assertThat(run(command))
                .containsOnlyOnce(WAITING)
                .contains("the consumer app\\n1 at host:5 has not continued from offset 6")
                .doesNotContain(FOLLOWED, LOST, "restart that", "restart the", "Do not reset again");
    }

    @ParameterizedTest
    @ValueSource(strings = {RESET, DESCRIBE})
    void saysWhatTheBrokerHasSeen(String command) {
        Map<String, Object> replay = Map.of("state", "followed", "observation", "continued", "target", 2, "from", 9);
        reports(read -> queue("", "reset", replay));
        assertThat(run(command)).contains("got the messages again from offset 2, and is at 6 of 9.");

        Map<String, Object> seek =
                Map.of("state", "chosen", "observation", "sought", "target", 2, "consumerOffset", 80);
        reports(read -> queue("", "reset", seek));
        assertThat(run(command)).contains("chose its own offset, 80").doesNotContain(FOLLOWED, WAITING, LOST);
    }

    @ParameterizedTest
    @ValueSource(strings = {RESET, DESCRIBE})
    void doesNotWaitForAStoppedGroup(String command) {
        reports(read -> queue("waiting", "held", true, "consumers", 0));

        assertThat(run(command)).contains(WAITING, "no consumer is running").doesNotContain(FOLLOWED, "restart");
        assertThat(readsAfterChange).hasValueLessThan(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {RESET, DESCRIBE})
    void namesTheConsumerThatLostAReset(String command) {
        reports(read -> queue("lost", "cause", "reset-lost"));

        CommandRun result = node.run(command);

        assertThat(result.exitCode()).isEqualTo(command.equals(RESET) ? ExitCode.FAILED : ExitCode.DONE);
        assertThat(result.err())
                .containsOnlyOnce(LOST)
                .contains("the consumer app\\n1 at host:5 ignored it", "Stop the group's consumers")
                .doesNotContain(FOLLOWED, WAITING);
    }

    @ParameterizedTest
    @ValueSource(strings = {"followed", "lost"})
    void aReportFromBeforeTheResetDoesNotCount(String earlier) {
        reports(read -> queue(earlier, "reportAgeMillis", 15_000));

        assertThat(run(RESET)).contains("It is unknown whether").doesNotContain(FOLLOWED, LOST);
    }

    @Test
    void aGroupWithNewPositionsIsNotCalledStoppedBeforeItsBrokerHasReportedIt() {
        reports(read -> queue("waiting", "held", true, "consumers", 0, "reportAgeMillis", 15_000));

        assertThat(run("offsets reset -g billing -t orders --to-offset 0 --execute"))
                .contains("has not reported since the change")
                .doesNotContain("no consumer is running");
    }

    @Test
    void anotherCauseLeavesTheOutcomeUnknown() {
        reports(read -> queue("", "cause", "broadcasting"));

        assertThat(run(RESET))
                .contains("It is unknown whether", "reports broadcasting")
                .doesNotContain("does not say");
    }

    @Test
    void aReportWithoutTheResetLeavesTheOutcomeUnknown() {
        reports(read -> queue("", "held", read == 1));

        assertThat(run(RESET))
                .contains("It is unknown whether", "does not say")
                .doesNotContain(FOLLOWED, WAITING, LOST);
    }

    @Test
    void aHoldAloneShowsThatAResetWaits() {
        reports(read -> queue("", "held", true));

        assertThat(run(RESET)).contains(WAITING, "the consumer app\\n1 at host:5");
    }

    @Test
    void aResetWaitsForADetachedBroker() {
        listsBroker(false);
        reports(read -> queue("followed"));

        assertThat(run(RESET)).contains(WAITING + " for broker-b").doesNotContain(FOLLOWED);
    }

    @ParameterizedTest
    @CsvSource({
        RESET + ", followed, followed, 0",
        RESET + ", waiting, waiting, 0",
        RESET + ", lost, lost, 1",
        RESET + ", of-a-later-release, of-a-later-release, 0",
        RESET + ", '', unreported, 0",
        "offsets set -g billing -t orders -q 0 --offset 6 --execute, lost, lost, 1",
        "groups clone model billing --execute, lost, lost, 1"
    })
    void aScriptGetsTheStateAsTheOutcome(String command, String state, String outcome, int exitCode) {
        reports(read -> queue(state, "consumers", 0));
        CommandRun result = node.run(command + " -o json");

        assertThat(result.outcomes()).containsExactly("101 " + outcome);
        assertThat(result.exitCode()).isEqualTo(exitCode);
    }

    @Test
    void programsGetTheStateInTheLastColumns() {
        reports(read -> queue("lost"));

        assertThat(node.run(DESCRIBE + " -o json").out()).contains("\"reset\":\"lost\",\"resetClient\":\"app");
        assertThat(node.run(DESCRIBE + " -o csv").out())
                .contains(
                        ",filters,reset,resetClient,resetClientAddress,resetObservation,resetTarget,resetFrom,resetConsumerOffset\n");
    }

    @Test
    void anOffsetCoversAGainedQueueAndAShiftNamesIt() {
        reports(read -> queue("waiting", "held", true, "consumers", 0));

        assertThat(run(RESET)).contains("no position to shift: 1 queue (orders@billing@broker-b queue 1)");
        run("offsets reset -g billing -t orders --execute --to-offset 0");
        assertThat(node.offset("broker-b", "orders", "billing", 0)).isZero();
        assertThat(node.offset("broker-b", "orders", "billing", 1)).isZero();
    }

    /** A reset with mqadmin that reaches the broker before this one would be overruled by it. */
    @Test
    void returnsOnlyOnceTheBrokerHasTheChangeOfAStoppedGroup() {
        reports(read -> {
            long unseen = read == 1 || read == 2 ? 1 : 0;
            node.lists(new Broker("broker-b", false, true, "10.0.0.7:10911", 1, false, 41, 0, 0, unseen));
            return queue("waiting", "held", true, "consumers", 0);
        });

        run(RESET);

        assertThat(readsAfterChange).hasValueGreaterThanOrEqualTo(3);
    }

    @Test
    void aDeleteSaysThatRunningConsumersCommitAgain() {
        reports(read -> queue(""));

        assertThat(run("groups delete billing")).contains("commits its offsets again");
    }

    @Test
    void aMistypedTopicIsNotTakenForOneOfTheDefaultBroker() {
        CommandRun result = node.run("offsets set -g billing -t Orders -q 0 --offset 1");

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.err()).contains("Did you mean orders?");
    }
}
