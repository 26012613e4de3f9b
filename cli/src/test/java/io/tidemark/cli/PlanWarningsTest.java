package io.tidemark.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.advice.verdict.Verdicts;
import io.tidemark.core.protocol.BrokerListBody;
import io.tidemark.core.protocol.EventsBody;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.lag.GroupLagBody;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.core.protocol.lag.LagSeries;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a plan leaves out or warns of. Only broker-a has the plug-in, and its queue ends at 100. */
class PlanWarningsTest {
    @AutoClose
    private final TableNode node = new TableNode().with("", "orders", "billing", 0, 70);

    @TempDir
    Path directory;

    PlanWarningsTest() {
        node.lists(new BrokerListBody.Broker("broker-a", true, true, node.address(), 0, false, 1, 0, 0, 0));
        node.serves(
                RequestCode.CHECK_BROKERS,
                request ->
                        TableNode.checked(List.of(new BrokerCheck(Verdicts.notCovered("broker-b", false), List.of()))));
        GroupLagBody lag = new GroupLagBody(
                OlderLag.summary("billing", 1, 1, 1, 0, 0, GroupStatus.OK, 30L, 0L, 0, LagSeries.EMPTY),
                List.of(OlderLag.position("", "orders", 0, 70, false, 0, GroupStatus.OK, 0L, 100L, 30L, 0L, 0L)),
                Map.of(),
                "",
                0,
                List.of(),
                List.of());
        node.serves(RequestCode.DESCRIBE_GROUP_LAG, request -> lag.encode());
    }

    private CommandRun imported(String rows) throws IOException {
        Path file = Files.writeString(directory.resolve("consumerOffset.json"), "{\"offsetTable\":{" + rows + "}}");
        return node.run("offsets import " + file + " --execute");
    }

    @Test
    void anImportLeavesOutTheRowsOfTheBrokerAndItsPlugin() throws IOException {
        assertThat(imported(
                                "\"orders@billing\":{0:80},\"TBW102@CID_RMQ_SYS_TIDEMARK\":{0:5},\"RMQ_SYS_TRANS_HALF_TOPIC@CID_RMQ_SYS_TRANS\":{0:3}")
                        .err())
                .contains("2 internal rows are left to the broker");
        assertThat(node.table().values()).containsExactly(80L);
    }

    @Test
    void aBrokerWithoutThePluginIsNamed() {
        assertThat(node.run("groups describe billing").err()).contains("broker-b has no plug-in");
    }

    @Test
    void aMistypedTopicGetsASuggestion() {
        assertThat(node.run("offsets reset -g billing -t order --shift 5").err())
                .contains("Did you mean the topic orders?");
    }

    @Test
    void theHistoryNamesTheAuthorWithinAHundredColumns() {
        EventsBody.Event reset = new EventsBody.Event(
                123_456,
                1_800_000_000_123L,
                "RESET",
                "release-bot",
                "10.0.0.7",
                "replay after the failed release of the billing service",
                1,
                0,
                1,
                List.of(new EventsBody.Change(
                        "broker-east-1", "orders-created", "billing-service", 12, 1_234_567, 1_000_000)),
                "",
                "billing-service");
        node.serves(RequestCode.READ_HISTORY, request -> new EventsBody(List.of(reset), 1, true, "").encode());
        String out = node.run("offsets history").out();
        assertThat(out).contains("release-bot", "1234567", "billing-service");
        assertThat(out.lines()).allMatch(line -> line.length() <= 100);
    }
}
