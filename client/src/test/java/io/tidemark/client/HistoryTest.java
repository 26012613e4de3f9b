package io.tidemark.client;

import static io.tidemark.client.Orders.at;
import static io.tidemark.client.Orders.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.AuthorHeader;
import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.EventsBody;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.HistoryPartHeader;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.SamplesBody;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The paging and decoding of history reads, and the authors of changes. */
@Timeout(60)
class HistoryTest {

    private static final HistoryQuery BILLING = HistoryQuery.ofGroup("billing");

    @RegisterExtension
    final ScriptedResponses script = new ScriptedResponses();

    private final TidemarkClient client = script.client;

    @Test
    void eventThatSpansPagesIsJoinedBeforeTheLimitApplies() throws Exception {
        page("a", true, event(9, "RESET", 0));
        page("b", true);
        page("c", false, event(9, "RESET", 1), event(8, "SET", 0));

        HistoryResult<HistoryEvent> found = client.history().events(BILLING.limit(1));

        assertThat(found.items())
                .singleElement()
                .satisfies(event -> assertThat(event.changes())
                        .extracting(OffsetChange::key)
                        .containsExactly(key(0), key(1)));
        assertThat(found.truncated()).isTrue();
        assertThat(found.complete()).isFalse();
        assertThat(script.sent(FieldName.AFTER)).containsExactly("", "a", "b");
    }

    @Test
    void anEntryOfSeveralGroupsIsOneEventPerGroup() throws Exception {
        page("a", true, ofGroup("audit", 0), ofGroup("billing", 0));
        page("", true, ofGroup("billing", 1));

        assertThat(client.history().events(HistoryQuery.ofAllGroups()).items())
                .extracting(event -> event.group() + " " + event.changes().size() + " " + event.positions())
                .containsExactly("audit 1 1", "billing 2 2");
    }

    @Test
    void anEmptyNameDoesNotSelectAllGroups() {
        assertThatThrownBy(() -> client.history().asOfRevision("", 1)).isInstanceOf(InvalidRequestException.class);
        assertThat(script.node.requests()).isEmpty();
    }

    private static EventsBody.Event ofGroup(String group, int queueId) {
        List<EventsBody.Change> changes = List.of(new EventsBody.Change("", "orders", group, queueId, -1, 5));
        return new EventsBody.Event(9, 2_000, "RESET", "", "", "", 1, 0, 1, changes, "", group);
    }

    @Test
    void kindOfANewerNodeIsReadAsOther() throws Exception {
        page("", true, event(9, "MERGE", 0));

        HistoryResult<HistoryEvent> found = client.history()
                .events(BILLING.since(Instant.MIN).until(Instant.MAX).limit(1));

        assertThat(found.truncated()).isFalse();
        assertThat(found.items().get(0).kind()).isEqualTo(HistoryEvent.Kind.OTHER);
        assertThat(found.items().get(0).changes().get(0).before()).isEmpty();
    }

    @Test
    void operationIsReturnedOldestFirstAndAnUnknownOneHasNoItems() throws Exception {
        page("", true, event(9, "IMPORT", 0), event(8, "IMPORT", 1));
        script.fail(ErrorKind.NOT_FOUND);

        assertThat(client.history().operation(9).items())
                .extracting(HistoryEvent::revision)
                .containsExactly(8L, 9L);
        assertThat(client.history().operation(3).items()).isEmpty();
    }

    @Test
    void aGapIsReadFromItsField() throws Exception {
        ExtFields notFound = AnswerHeader.notFound(10, false).toFields();
        String gap = "history has no change at revision=3, and this node's history is incomplete there; see";

        assertThat(isCompleteWithoutOperation("other words", notFound.with("complete", "false")))
                .isFalse();
        assertThat(isCompleteWithoutOperation(gap, notFound.with("complete", "true")))
                .isTrue();
    }

    private boolean isCompleteWithoutOperation(String remark, ExtFields fields) throws TidemarkException {
        script.respond((request, peer) ->
                peer.send(RemotingCommand.response(request, ErrorKind.NOT_FOUND.code(), remark, fields)));
        return client.history().operation(3).complete();
    }

    @Test
    void samplesAreReadPastAnEmptyPageAndMayRecordARemoval() throws Exception {
        samples("a", new SamplesBody.Sample("", "orders", 0, -1, 9, 120_000, ""));
        samples("b");
        samples("", new SamplesBody.Sample("", "orders", 0, 5, 8, 0, ""));

        assertThat(client.history().samples(BILLING).items())
                .containsExactly(
                        new Results.Sample(key(0), Optional.empty(), Optional.of(Instant.ofEpochMilli(120_000))),
                        new Results.Sample(key(0), Optional.of(5L), Optional.empty()));
        assertThat(script.sent(FieldName.SAMPLES)).containsOnly("true");
    }

    @Test
    void exportFailsInsteadOfContinuingOnAnotherConnection() {
        script.succeed(new HistoryPartHeader(5, "a").toFields(), new byte[] {1});
        script.succeed(new HistoryPartHeader(6, "b").toFields(), new byte[] {2});
        script.disconnect();
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        assertThatThrownBy(() -> client.history().export(out)).isInstanceOf(UnavailableException.class);
        assertThat(out.toByteArray()).containsExactly(1, 2);
    }

    @Test
    void changesOfOneOperationShareItsReasonAndId() throws Exception {
        IntStream.range(0, 3).forEach(script::succeed);
        Operation operation = client.operation("重放");

        operation.importPositions(List.of(at(0, 1)));
        operation.delete(OffsetSelection.ofGroup("billing"));
        operation.restore(4, List.of(at(0, 1)), List.of(key(1)));

        assertThat(script.node.requests().stream().map(request -> AuthorHeader.from(request.extFields())))
                .containsExactly(
                        new AuthorHeader("重放", operation.id(), true, 0),
                        new AuthorHeader("重放", operation.id(), false, 0),
                        new AuthorHeader("重放", operation.id(), false, 4));
        assertThat(CommitOffsetsBody.decode(script.node.requests().get(2).body())
                        .offset(1))
                .isEqualTo(-1);
    }

    @Test
    void invalidArgumentsAreRejectedBeforeAnythingIsSent() {
        assertThatThrownBy(() -> client.operation("x".repeat(257)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("256");
        assertThatThrownBy(() -> client.bookmarks().create("b", Optional.of(""), ""))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> client.operation("").restore(4, List.of(), List.of()))
                .isInstanceOf(InvalidRequestException.class);
        assertThat(script.node.requests()).isEmpty();
    }

    private void page(String next, boolean complete, EventsBody.Event... events) {
        script.succeed(
                AnswerHeader.success(10).toFields(), new EventsBody(List.of(events), 1_000, complete, next).encode());
    }

    private void samples(String next, SamplesBody.Sample... samples) {
        script.succeed(
                AnswerHeader.success(10).toFields(), new SamplesBody(List.of(samples), 1_000, true, next).encode());
    }

    private static EventsBody.Event event(long revision, String kind, int queueId) {
        return new EventsBody.Event(
                revision,
                2_000,
                kind,
                "ops",
                "127.0.0.1",
                "why",
                1,
                0,
                2,
                List.of(new EventsBody.Change("", "orders", "billing", queueId, -1, 5)),
                "",
                "");
    }
}
