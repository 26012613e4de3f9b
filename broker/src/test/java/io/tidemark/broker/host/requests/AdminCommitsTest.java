package io.tidemark.broker.host.requests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.wire.AdminCommand;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AdminCommitsTest {
    private static final String PROGRESS =
            "{{\"consumerOffset\":10,\"pullOffset\":4},{\"consumerOffset\":9},{\"consumerOffset\":0}}";

    private long nanos;
    private final AdminSession session = new AdminSession("192.0.2.7", () -> nanos);
    private final AdminCommits commits =
            new AdminCommits(() -> Map.of("t@g", Map.of(0, 10L, 1, 10L), "t@h", Map.of(0, 8L)), row -> Map.of(1, 30L));

    private @Nullable AdminCommand commit(String row, int queueId, long offset) {
        return commits.commandOf(session, row, queueId, offset, true);
    }

    private AdminCommand resetQueue(int queueId) {
        session.lookedUp("t", queueId, 50);
        return requireNonNull(commit("t@g", queueId, 50));
    }

    @Test
    void theQueuesOfAResetAreOneCommandAndItsRepetitionIsAnother() {
        session.inspected("g", PROGRESS);
        AdminCommand first = resetQueue(0);
        session.inspected("polled-by-the-dashboard", PROGRESS);

        assertThat(first.kind).isEqualTo(AdminCommand.Kind.RESET);
        assertThat(first.address).isEqualTo("192.0.2.7");
        assertThat(resetQueue(1)).isSameAs(first);
        assertThat(resetQueue(0).operation).isNotEqualTo(first.operation);
    }

    @Test
    void commitsOfAnInspectedGroupsOffsetsToAnotherGroupAreOneClone() {
        session.inspected("g", PROGRESS);
        AdminCommand clone = requireNonNull(commit("t@copy", 0, 10));

        assertThat(clone.reason).isEqualTo("cloned at the broker from group g");
        assertThat(commit("t@copy", 1, 9)).isSameAs(clone);
        assertThat(commit("%RETRY%g@copy", 0, 0)).isSameAs(clone);
        assertThat(commit("t@other", 0, 11)).isNull();
    }

    @Test
    void anOffsetThatTheInspectedGroupDidNotHaveIsNoClone() {
        session.inspected("g", PROGRESS);

        assertThat(requireNonNull(commit("t@h", 0, 4)).kind).isEqualTo(AdminCommand.Kind.RESET);
    }

    @Test
    void aForwardCommitAfterOnlyALookUpIsOrdinary() {
        session.lookedUp("t", 1, 20);

        assertThat(commit("t@g", 1, 20)).isNull();
    }

    @Test
    void aToolsCommitIsAResetIfItMovesBackSkipsUnpulledMessagesOrFollowsAnInspection() {
        assertThat(commit("t@g", 0, 5)).isNotNull();
        assertThat(commit("t@g", 1, 31)).isNotNull();
        assertThat(commit("t@g", 1, 30)).isNull();

        session.inspected("g", PROGRESS);
        assertThat(commit("t@g", 1, 30)).isNotNull();
        assertThat(commit("t@g", 1, 10)).isNull();
    }

    @Test
    void theAdminApiSkipsMessagesOfAGroupThatHasNotPulledFromThisMaster() {
        assertThat(commit("t@g", 0, 70)).isNotNull();
        assertThat(commits.commandOf(session, "t@g", 0, 70, false)).isNull();
    }

    @Test
    void aCommitLongAfterThePreparationIsOrdinary() {
        session.inspected("g", PROGRESS);
        session.lookedUp("t", 1, 20);
        nanos += Duration.ofSeconds(10).toNanos();

        assertThat(commit("t@g", 1, 20)).isNull();
        assertThat(commit("t@copy", 0, 10)).isNull();
    }

    @Test
    void aConsumersCommitIsAResetOnlyIfItMovesBackAndNamesNoBroker() {
        session.markAsConsumer();
        session.inspected("g", PROGRESS);

        assertThat(commits.commandOf(session, "t@g", 0, 5, true)).isNull();
        assertThat(commits.commandOf(session, "t@g", 0, 15, false)).isNull();
        assertThat(commits.commandOf(session, "t@g", 0, 5, false)).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"offsetTable\":{{\"brokerName\":\"a\",\"queueId\":1,\"topic\":\"t\"}:7,{\"queueId\":12}:0}}",
                "{\"offsetTable\":{\"{\\\"queueId\\\":1,\\\"topic\\\":\\\"t\\\"}\":7,\"{\\\"queueId\\\":12}\":0}}"
            })
    void theResponseToAResetHasTheNewOffsets(String body) {
        assertThat(AdminHooks.resetOffsets(body.getBytes(UTF_8))).isEqualTo(Map.of(1, 7L, 12, 0L));
    }
}
