package io.tidemark.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.advice.GroupAdvice;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.core.protocol.BrokerListBody.Broker;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.lag.GroupLagBody;
import io.tidemark.core.protocol.lag.GroupLagListBody;
import io.tidemark.core.protocol.lag.GroupLagSummary;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.core.protocol.lag.LagSeries;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands that use a node's lag reports. */
class GroupLagTest {

    private static final long TIME = 1_767_225_600_000L;
    private static final GroupLagSummary BILLING =
            OlderLag.summary("billing", 1, 2, 1, TIME, TIME, GroupStatus.STALLED, 900L, 725_000L, 0, LagSeries.EMPTY);
    private static final GroupLagSummary AUDIT =
            OlderLag.summary("audit", 1, 1, 1, 0, 0, GroupStatus.IDLE, null, null, 1, LagSeries.EMPTY);

    @AutoClose
    private final TableNode node =
            new TableNode().with("", "orders", "billing", 0, 1_000).with("", "orders", "billing", 1, 100);

    private void reportsLag() {
        List<GroupLagBody.Position> positions = List.of(
                OlderLag.position("", "orders", 0, 1_000, false, TIME, GroupStatus.OK, 50L, 1_000L, 0L, 0L, 1L),
                new GroupLagBody.Position(
                        "",
                        "orders",
                        1,
                        100,
                        false,
                        TIME - 60_000,
                        GroupStatus.STALLED,
                        0L,
                        1_000L,
                        900L,
                        725_000L,
                        1L,
                        null,
                        null,
                        2L,
                        0L,
                        "w\u202e1",
                        "10.0.0.9:5000",
                        null,
                        null,
                        70L,
                        69L,
                        null,
                        null,
                        null));
        node.serves(RequestCode.DESCRIBE_GROUP_LAG, request -> described(BILLING, positions, List.of()));
        node.serves(
                RequestCode.LIST_GROUP_LAG,
                request -> new GroupLagListBody(List.of(AUDIT, BILLING), Map.of(), "", 0).encode());
    }

    private static byte[] described(
            GroupLagSummary group, List<GroupLagBody.Position> positions, List<GroupLagBody.Position> withoutOffset) {
        return GroupAdvice.addTo(new GroupLagBody(group, positions, Map.of(), "", 0, withoutOffset, List.of()), "")
                .encode();
    }

    @Test
    void theStepsOfALargeGroupAreThoseOfItsWorstPositions() {
        node.serves(RequestCode.DESCRIBE_GROUP_LAG, request -> {
            String order = request.extFields().getOr("sort", "name");
            String next = order.equals("name") && request.extFields().get("after") == null ? "more" : "";
            List<GroupLagBody.Step> steps = List.of(new GroupLagBody.Step("A step in the order " + order, List.of()));
            return new GroupLagBody(BILLING, List.of(), Map.of(), next, 0, List.of(), steps).encode();
        });

        assertThat(node.run("groups describe billing").err())
                .contains("in the order worst")
                .doesNotContain("in the order name");
    }

    @Test
    void listHasStatusAndLagLastInCsvAndEarlyInATable() {
        reportsLag();

        assertThat(node.run("groups list -o csv").out()).isEqualTo("""
                group,topics,positions,brokers,moved,committed,status,lag,lagMillis,consumers,deadLetters,deadLettersPerMinute,expired,unknownMillis,causes,stranded,uncommitted,inPerSecond,outPerSecond,catchUpMillis,retriedPercent
                audit,1,1,1,,,IDLE,,,,,,,,,,,,,,
                billing,1,2,1,2026-01-01T00:00:00Z,2026-01-01T00:00:00Z,STALLED,900,725000,,,,,,,,,,,,
                """);
        assertThat(node.run("groups list --status stalled,stopped").rows())
                .hasSize(2)
                .last()
                .asString()
                .startsWith("billing STALLED 900 12m5s");
    }

    private static GroupLagSummary group(
            String name, GroupStatus status, @Nullable Long unknownMillis, @Nullable Boolean noLast, long perMinute) {
        return new GroupLagSummary(
                name,
                1,
                1,
                1,
                0,
                0,
                status,
                null,
                null,
                0,
                LagSeries.EMPTY,
                unknownMillis,
                noLast,
                null,
                200L,
                perMinute,
                0L,
                null,
                null,
                null,
                12.5,
                250.0,
                90_000L,
                null,
                null);
    }

    @Test
    void neitherAnUnknownGroupNorOneWithNewDeadLettersLooksHealthy() {
        List<GroupLagSummary> groups = List.of(
                group("a", GroupStatus.STALLED, 25_000L, null, 0),
                group("b", GroupStatus.OK, 25_000L, true, 0),
                group("c", GroupStatus.OK, null, null, 40));
        node.serves(RequestCode.LIST_GROUP_LAG, request -> new GroupLagListBody(groups, Map.of(), "", 0).encode());

        assertThat(node.run("groups list --status unknown").rows().stream().skip(1))
                .containsExactly("a unknown (was STALLED) - - 1 1 - - 200", "b unknown - - 1 1 - - 200");
        assertThat(node.run("groups list --status ok").rows().stream().skip(1))
                .containsExactly("c OK, but dead letters - - 1 1 - - 200");
        assertThat(node.run("groups list -o csv").out()).contains("a,1,1,1,,,STALLED,,,,200,0,0,25000");
    }

    @Test
    void describeExplainsDeadLettersAndQueuesWithoutAnOffset() {
        GroupLagBody.Position unread =
                OlderLag.position("", "orders", 2, -1, false, 0, GroupStatus.OK, 0L, 20L, 20L, 1L, 1L);
        byte[] body = described(group("billing", GroupStatus.OK, null, null, 40), List.of(), List.of(unread));
        node.serves(RequestCode.DESCRIBE_GROUP_LAG, request -> body);

        assertThat(node.run("groups describe billing --explain").err())
                .contains(
                        "is OK, but dead letters",
                        "200 messages in total",
                        "40 messages per minute",
                        "orders queue 2 (lag 20)")
                .contains("12.5 produced, 250 consumed. At these rates, it catches up in 1m30s.");
    }

    @Test
    void aQueueThatIsNewSinceTheLastReportIsNoReasonToDoubtThePlugin() {
        GroupLagBody.Position known =
                OlderLag.position("", "orders", 0, 1_000, false, TIME, GroupStatus.OK, 50L, 1_000L, 0L, 0L, 1L);
        GroupLagBody.Position added =
                OlderLag.position("", "orders", 1, 100, false, TIME, GroupStatus.OK, null, null, null, null, null);
        byte[] body = described(BILLING, List.of(known, added), List.of());
        node.serves(RequestCode.DESCRIBE_GROUP_LAG, request -> body);

        assertThat(node.run("groups describe billing").err())
                .contains("The lag of 1 queue is unknown")
                .doesNotContain("plug-in");
    }

    @Test
    void listPassesItsFilterToTheNode() {
        reportsLag();

        node.run("groups list --topic orders --broker broker-b --status stalled --idle 2m --sort lag");

        assertThat(node.fields(RequestCode.LIST_GROUP_LAG))
                .singleElement()
                .asString()
                .contains("orders", "broker-b", "STALLED", "120000")
                .containsIgnoringCase("sort=lag");
    }

    @Test
    void describeAndGetShowWhenEachPositionMoved() {
        reportsLag();

        CommandRun result = node.run("groups describe billing --sort lag");

        assertThat(result.exitCode()).as(result.err()).isEqualTo(ExitCode.DONE);
        assertThat(result.rows())
                .containsExactly(
                        "BROKER TOPIC QUEUE ID STATUS LAG LAG TIME OFFSET HELD QUEUE END CLIENT",
                        "- orders 1 STALLED 900 12m5s 100 no 1000 w\\u202e1",
                        "- orders 0 OK 0 0s 1000 no 1000 -");
        assertThat(result.err())
                .contains(
                        "billing is STALLED: messages wait in a queue that its consumers do not move.",
                        "Its lag is 900 messages, and the oldest has waited for 12m5s.",
                        "consumer w\\u202e1 at 10.0.0.9:5000",
                        "repeats the 69 messages after it, up to offset 169",
                        "offsets reset --group billing --topic orders --queue 1 --to-offset 101");
        assertThat(node.run("groups describe billing --status ok").rows()).hasSize(2);
        assertThat(node.run("offsets get --group billing -o wide").rows())
                .contains("- orders billing 1 100 no 2025-12-31T23:59:00Z 2026-01-01T00:00:01Z 100");
    }

    @ParameterizedTest
    @CsvSource({"groups list, 11042", "groups describe billing, 11043", "offsets get --group billing, 11043"})
    void aNodesErrorIsNotTakenForAnUnknownLag(String line, int code) {
        node.fail(code, 0, ErrorKind.INTERNAL);

        CommandRun result = node.run(line);

        assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(result.err()).contains("as the test wants");
    }

    @Test
    void aResetNamesATargetBeforeTheQueuesStart() {
        reportsLag();
        node.lists(new Broker(TableNode.BROKER, true, true, node.address(), 1, false, 41, 0, 0, 0));
        String reset = "offsets reset --group billing --topic orders --to-offset ";

        assertThat(node.run(reset + 49).err()).contains("at the queue's start: 1 position (orders@billing queue 0)");
        assertThat(node.run(reset + 1_000).err()).doesNotContain("queue's start");
    }

    private void reportsQueue(long offset, boolean held, GroupStatus status, @Nullable String cause) {
        Long stranded = "removed-queue".equals(cause) ? Long.valueOf(4) : null;
        List<GroupLagBody.Position> queue = List.of(new GroupLagBody.Position(
                "",
                "orders",
                1,
                offset,
                held,
                TIME,
                status,
                0L,
                10L,
                4L,
                1L,
                1L,
                null,
                null,
                1L,
                0L,
                "w",
                null,
                cause,
                stranded,
                null,
                null,
                "mixed-filters".equals(cause) ? List.of("A", "B\n") : null,
                null,
                null));
        byte[] body = described(BILLING, offset < 0 ? List.of() : queue, offset < 0 ? queue : List.of());
        node.serves(RequestCode.DESCRIBE_GROUP_LAG, request -> body);
    }

    @ParameterizedTest
    @CsvSource({
        "-1, STALLED, mixed-subscriptions, consumers subscribe to orders",
        "6, STALLED, duplicate-client-ids, its own instanceName",
        "-1, STALLED, never-read, the consumer w has never committed an offset",
        "6, STALLED, reset-waiting, the consumer w has not continued from offset 6",
        "6, IDLE, unsubscribed, offsets delete --group billing --topic orders --all-brokers",
        "6, IDLE, removed-queue, 4 unread messages in removed queues (orders queue 1)",
        "6, STALLED, mixed-filters, different filters: 'A' and 'B\\n'",
        "-1, STALLED, group-missing, does not exist on the default broker",
        "6, STOPPED, paused, is paused on the default broker",
        "6, STOPPED, read-forbidden, may not read orders",
        "6, IDLE, broadcasting, now broadcast",
        "6, OK, reset-lost, A reset was lost in orders queue 1",
        "6, STALLED, from-a-newer-node, billing is STALLED"
    })
    void describeExplainsACauseAndOffersNoSkip(long offset, GroupStatus status, String cause, String note) {
        reportsQueue(offset, false, status, cause);

        assertThat(node.run("groups describe billing").err()).contains(note).doesNotContain("--to-offset");
        assertThat(node.run("groups describe billing -o json").out()).contains("\"cause\":\"" + cause + '"');
        assertThat(node.run("groups describe billing -o csv").out()).contains("," + cause + ",");
    }

    @Test
    void aStallWhoseMessageIsNotKnownToBlockGetsNoSkip() {
        reportsQueue(6, false, GroupStatus.STALLED, null);

        assertThat(node.run("groups describe billing").err())
                .contains("waits at offset 6")
                .doesNotContain("--to-offset");
    }

    @Test
    void aSkipsPlanCountsTheReadMessagesThatItRepeats() {
        reportsLag();
        node.lists(new Broker(TableNode.BROKER, true, true, node.address(), 1, false, 41, 0, 0, 0));

        assertThat(node.run("offsets reset -g billing -t orders --queue 1 --to-offset 101 --explain")
                        .err())
                .contains("skips 1 message", "have read 69 messages after the new offsets");
    }
}
