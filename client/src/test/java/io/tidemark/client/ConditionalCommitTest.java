package io.tidemark.client;

import static io.tidemark.client.Orders.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.ConditionalCommitBody;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.GroupClaimResponseHeader;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The order and the retries of conditional and claimed commits. */
@Timeout(60)
class ConditionalCommitTest {

    @RegisterExtension
    final ScriptedResponses script = new ScriptedResponses();

    private final TidemarkClient client = script.client;

    @Test
    void conditionalCommitKeepsItsPlaceAndIsNeitherBatchedNorCoalesced() throws Exception {
        Holding holding = new Holding(script.node);
        List<CompletableFuture<Long>> commits =
                new ArrayList<>(List.of(client.commitAllAsync(List.of(at(0, 1), at(1, 1)))));
        holding.awaitHeld(1);
        commits.add(client.commitAsync(at(0, 2)));
        commits.add(client.commitIfAsync(List.of(ConditionalOffset.ifOffsetIs(at(0, 3), 2))));
        commits.add(client.commitAsync(at(0, 4)));
        commits.add(client.commitIfAsync(List.of(ConditionalOffset.ifForward(at(1, 5)))));
        holding.release();
        commits.forEach(CompletableFuture::join);

        assertThat(commits.subList(0, 4).stream().map(CompletableFuture::join))
                .isSorted()
                .doesNotHaveDuplicates();
        assertThat(script.node.commitsSeen())
                .containsExactly(List.of("orders/0=1", "orders/1=1"), List.of("orders/0=2"), List.of("orders/0=4"));
        assertThat(script.node.requests().stream()
                        .filter(request -> request.code() == RequestCode.COMMIT_IF)
                        .map(request ->
                                ConditionalCommitBody.decode(request.body()).condition(0)))
                .containsExactlyInAnyOrder(2L, ConditionalCommitBody.FORWARD);
    }

    @Test
    void conditionalCommitIsRetriedAfterARejectionButNotAfterAnUnknownOutcome() {
        script.fail(ErrorKind.BUSY);
        script.fail(ErrorKind.CONDITION_FAILED);
        script.fail(ErrorKind.OUTCOME_UNKNOWN);
        List<ConditionalOffset> offsets = List.of(ConditionalOffset.ifAbsent(at(0, 1)));

        assertThatThrownBy(() -> client.commitIf(offsets)).isInstanceOf(ConditionFailedException.class);
        assertThatThrownBy(() -> client.commitIf(offsets)).isInstanceOf(OutcomeUnknownException.class);
        assertThat(script.node.requests()).hasSize(3);
    }

    @Test
    void claimIsResentWithTheSameSession() throws Exception {
        ClaimedGroup claim = claim(1);

        assertThat(claim.token()).isEqualTo(7);
        assertThat(script.sent(FieldName.PREVIOUS_TOKEN)).containsExactly("", "3", "3", "");
        assertThat(script.sent(FieldName.SESSION).get(2))
                .isEqualTo(script.sent(FieldName.SESSION).get(1));
    }

    @Test
    void claimThatIsReplacedBeforeItsTokenIsReadIsFenced() {
        script.succeed(new GroupClaimResponseHeader(5, 0, "", 0, 0).toFields(), new byte[0]);
        script.succeed(6);
        script.succeed(new GroupClaimResponseHeader(7, 7, "rival", 1, 0).toFields(), new byte[0]);

        assertThatThrownBy(() -> client.claim("billing", "", "me"))
                .isInstanceOf(FencedException.class)
                .hasMessageContaining("rival");
    }

    @Test
    void claimedCommitIsResentWithANewSequenceNumberBeforeTheNextIsSent() throws Exception {
        ClaimedGroup claim = claim(0);
        script.disconnect();
        script.succeed(10);
        script.succeed(11);

        CompletableFuture<Long> first = claim.commitAsync(at(0, 1));
        assertThat(claim.commit(at(1, 2))).isEqualTo(11);

        assertThat(first.get()).isEqualTo(10);
        assertThat(script.sent(FieldName.SEQUENCE)).endsWith("1", "2", "3");
        assertThat(script.sent(FieldName.TOKEN)).endsWith("7", "7", "7");
        assertThat(script.sent(FieldName.SCOPE)).containsOnly("queue-0");
    }

    @Test
    void rejectedRetryLeavesTheOutcomeOfTheFirstAttemptUnknown() throws Exception {
        ClaimedGroup claim = claim(0);
        script.fail(ErrorKind.OUTCOME_UNKNOWN);
        script.fail(ErrorKind.FENCED);
        script.fail(ErrorKind.FENCED);
        script.fail(ErrorKind.FENCED);

        assertThatThrownBy(() -> claim.commit(at(0, 1))).isInstanceOf(OutcomeUnknownException.class);
        assertThatThrownBy(() -> claim.commit(at(0, 1))).isInstanceOf(FencedException.class);
        claim.release();
    }

    @Test
    void rejectedRetryOfAReadIsNeverUnknown() {
        for (int i = 0; i < 2; i++) {
            script.disconnect();
            script.fail(ErrorKind.NO_PERMISSION);
        }
        PositionKey key = at(0, 1).key();

        assertThatThrownBy(() -> client.fetch(key)).isInstanceOf(NoPermissionException.class);
        assertThatThrownBy(() -> client.fetch(key, ReadOptions.linearizable().takingOver()))
                .isInstanceOf(NoPermissionException.class);
    }

    @Test
    void claimedConditionalCommitIsNotResent() throws Exception {
        ClaimedGroup claim = claim(0);
        script.fail(ErrorKind.OUTCOME_UNKNOWN);
        script.succeed(10);

        assertThatThrownBy(() -> claim.commitIf(List.of(ConditionalOffset.ifOffsetIs(at(0, 2), 1))))
                .isInstanceOf(OutcomeUnknownException.class);
        assertThat(claim.commit(at(0, 3))).isEqualTo(10);
    }

    @Test
    void closingTheClientEndsEveryQueuedCommitOfAClaim() throws Exception {
        ClaimedGroup claim = claim(0);
        List<CompletableFuture<Long>> commits = IntStream.range(0, 5_000)
                .mapToObj(i -> claim.commitAsync(at(0, i)))
                .toList();

        Thread.currentThread().interrupt(); // so that the client does not wait for its deadline
        client.close();
        assertThat(Thread.interrupted()).isTrue();

        assertThatThrownBy(() -> commits.get(commits.size() - 1).get()).hasCauseInstanceOf(UnavailableException.class);
        assertThat(commits).allMatch(CompletableFuture::isCompletedExceptionally);
    }

    /** Replaces the claim with token 3 by one with token 7. The first attempts have an unknown outcome. */
    private ClaimedGroup claim(int unknownOutcomes) throws TidemarkException {
        script.succeed(new GroupClaimResponseHeader(5, 3, "former", 1, 0).toFields(), new byte[0]);
        IntStream.range(0, unknownOutcomes).forEach(i -> script.fail(ErrorKind.OUTCOME_UNKNOWN));
        script.succeed(7);
        script.respond((request, peer) -> {
            long session = script.node.requests().get(1).extFields().requireLong(FieldName.SESSION);
            peer.send(RemotingCommand.response(
                    request, 0, null, new GroupClaimResponseHeader(8, 7, "me", session, 0).toFields()));
        });
        return client.claim("billing", "queue-0", "me");
    }
}
