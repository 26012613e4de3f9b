package io.tidemark.client;

import static io.tidemark.client.Orders.at;
import static io.tidemark.client.Orders.key;
import static io.tidemark.client.ScriptedCluster.LONG;
import static io.tidemark.client.ScriptedCluster.SHORT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.array;
import static org.awaitility.Awaitility.await;

import io.tidemark.client.ScriptedNode.Behaviour;
import io.tidemark.core.protocol.ErrorKind;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests what the client retries and what it reports after rejections, lost responses and timeouts. */
@Timeout(60)
class ClientFailuresTest {

    @RegisterExtension
    final ScriptedCluster cluster = new ScriptedCluster();

    private final ScriptedMember n1 = cluster.n1;
    private final ScriptedMember n2 = cluster.n2;

    @BeforeAll
    static void loadClasses() throws Exception {
        ScriptedCluster.loadClasses();
    }

    @ParameterizedTest
    @EnumSource(
            value = ErrorKind.class,
            names = {"BUSY", "UNAVAILABLE"})
    void transientErrorIsRetried(ErrorKind passing) throws Exception {
        n1.does(firstThen((request, peer) -> ScriptedMember.reject(request, peer, passing), n1::commit));
        try (TidemarkClient client =
                TidemarkClient.builder().servers(n1.address()).deadline(LONG).build()) {
            assertThat(client.commit(at(0, 1))).isEqualTo(1);
        }
        assertThat(n1.commitsSeen()).containsExactly(List.of("orders/0=1"), List.of("orders/0=1"));
    }

    @ParameterizedTest
    @CsvSource({"BUSY, BusyException", "UNAVAILABLE, UnavailableException"})
    void persistingTransientErrorIsThrownAtTheDeadline(ErrorKind kind, String exception) throws Exception {
        n1.rejects(kind);
        n2.rejects(kind);
        try (TidemarkClient client = cluster.client().deadline(SHORT).build()) {
            assertThatThrownBy(() -> client.commit(at(0, 1)))
                    .hasMessageContaining("told so")
                    .extracting(failure -> failure.getClass().getSimpleName())
                    .isEqualTo(exception);
            assertThatThrownBy(() -> client.fetch(key(0)))
                    .hasMessageContaining("told so")
                    .extracting(failure -> failure.getClass().getSimpleName())
                    .isEqualTo(exception);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "NO_SPACE, NoSpaceException",
        "TOO_LARGE, InvalidRequestException",
        "INVALID_FIELD, InvalidRequestException",
        "HELD, HeldException",
        "INTERNAL, RefusedException"
    })
    void permanentErrorIsThrownWithoutARetry(ErrorKind kind, String exception) throws Exception {
        n1.rejects(kind);
        try (TidemarkClient client = cluster.client().build()) {
            assertThatThrownBy(() -> client.commit(at(0, 1)))
                    .extracting(failure -> failure.getClass().getSimpleName())
                    .isEqualTo(exception);
        }
        assertThat(n1.commitsSeen()).hasSize(1);
    }

    @Test
    void stackTraceIncludesTheCaller() throws Exception {
        n1.rejects(ErrorKind.HELD);
        try (TidemarkClient client = cluster.client().build()) {
            assertThatThrownBy(() -> client.commit(at(0, 1)))
                    .extracting(Throwable::getStackTrace, array(StackTraceElement[].class))
                    .extracting(StackTraceElement::getClassName)
                    .contains(getClass().getName());
        }
    }

    @Test
    void lostResponseIsAnUnknownOutcomeAndNotResent() throws Exception {
        n1.does((request, peer) -> peer.disconnect());
        n2.leads();
        try (TidemarkClient client = cluster.client().build()) {
            assertThatThrownBy(() -> client.commit(at(0, 1)))
                    .isInstanceOf(OutcomeUnknownException.class)
                    .hasMessageContaining("broke before the response (it was closed)");
            // Another position is not held up.
            assertThat(client.commit(at(1, 1))).isEqualTo(1);
        }
        assertThat(n1.commitsSeen()).containsExactly(List.of("orders/0=1"));
        assertThat(n2.commitsSeen()).containsExactly(List.of("orders/1=1"));
    }

    @Test
    void theNextValueDoesNotOvertakeOneWhoseOutcomeIsUnknown() throws Exception {
        n1.does((request, peer) -> peer.disconnect());
        n2.leads();
        try (TidemarkClient client =
                cluster.client().settleTime(LONG).deadline(SHORT).build()) {
            assertThatThrownBy(() -> client.commit(at(0, 1))).isInstanceOf(OutcomeUnknownException.class);
            assertThatThrownBy(() -> client.commit(at(0, 2)))
                    .isInstanceOf(UnavailableException.class)
                    .hasMessageContaining("settled");
        }
        assertThat(n2.commitsSeen()).isEmpty();
    }

    @Test
    void nextValueIsSentOnceTheUnknownCommitSettles() throws Exception {
        n1.does((request, peer) -> peer.disconnect());
        n2.leads();
        try (TidemarkClient client = cluster.client().settleTime(SHORT).build()) {
            assertThatThrownBy(() -> client.commit(at(0, 1))).isInstanceOf(OutcomeUnknownException.class);
            assertThat(client.commit(at(0, 2))).isEqualTo(1);
        }
        assertThat(n2.commitsSeen()).containsExactly(List.of("orders/0=2"));
    }

    @Test
    void nextValueIsSentAtOnceOnTheUnknownCommitsConnection() throws Exception {
        n1.does(firstThen(
                (request, peer) -> ScriptedMember.reject(request, peer, ErrorKind.OUTCOME_UNKNOWN), n1::commit));
        try (TidemarkClient client = cluster.client().settleTime(LONG).build()) {
            assertThatThrownBy(() -> client.commit(at(0, 1))).isInstanceOf(OutcomeUnknownException.class);
            assertThat(client.commit(at(0, 2))).isEqualTo(1);
        }
    }

    @Test
    void resendUnknownRetriesAfterALostResponse() throws Exception {
        n1.does((request, peer) -> peer.disconnect());
        n2.leads();
        try (TidemarkClient client =
                cluster.client().resendUnknown(true).settleTime(LONG).build()) {
            assertThat(client.commit(at(0, 1))).isEqualTo(1);
        }
        assertThat(n2.commitsSeen()).containsExactly(List.of("orders/0=1"));
    }

    @Test
    void outcomeStaysUnknownIfTheResendMissesTheDeadline() throws Exception {
        n1.does((request, peer) -> peer.disconnect());
        n2.rejects(ErrorKind.UNAVAILABLE);
        try (TidemarkClient client =
                cluster.client().resendUnknown(true).deadline(SHORT).build()) {
            assertThatThrownBy(() -> client.commit(at(0, 1))).isInstanceOf(OutcomeUnknownException.class);
        }
    }

    @Test
    void waitsForASlowNodeThatIsAlive() throws Exception {
        Holding holding = new Holding(n1);
        try (TidemarkClient client = cluster.client().answerWait(LONG).build()) {
            CompletableFuture<Long> result = client.commitAsync(at(0, 1));
            holding.awaitHeld(1);
            int asked = n1.statusesAsked();
            await("signs of life").until(() -> n1.statusesAsked() >= asked + 2);
            assertThat(result).isNotDone();
            holding.release();
            assertThat(result.get()).isEqualTo(1);
        }
    }

    @Test
    void liveNodeThatNeverRespondsLeavesTheOutcomeUnknown() throws Exception {
        n1.does((request, peer) -> {});
        try (TidemarkClient client = cluster.client().answerWait(SHORT).build()) {
            assertThatThrownBy(() -> client.commit(at(0, 1)))
                    .isInstanceOf(OutcomeUnknownException.class)
                    .hasMessageContaining("no response within 2000 ms");
        }
    }

    @Test
    void anInterruptedCommitIsUnknownAndTheThreadStaysInterrupted() throws Exception {
        n1.does((request, peer) -> {});
        try (TidemarkClient client = cluster.client().deadline(SHORT).build()) {
            CompletableFuture<Long> blocking = new CompletableFuture<>();
            Thread caller = new Thread(() -> {
                try {
                    blocking.complete(client.commit(at(0, 1)));
                } catch (TidemarkException e) {
                    blocking.completeExceptionally(
                            Thread.currentThread().isInterrupted() ? e : new AssertionError("not interrupted", e));
                }
            });
            caller.start();
            await().until(() -> n1.commitsSeen().size() == 1);
            caller.interrupt();
            assertThatThrownBy(blocking::get).hasCauseInstanceOf(OutcomeUnknownException.class);
        }
    }

    /** One behaviour for the first request, another one from then on. */
    private static Behaviour firstThen(Behaviour first, Behaviour then) {
        Queue<Behaviour> once = new ConcurrentLinkedQueue<>(List.of(first));
        return (request, peer) -> {
            Behaviour next = once.poll();
            (next == null ? then : next).on(request, peer);
        };
    }
}
