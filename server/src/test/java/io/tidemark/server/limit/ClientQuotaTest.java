package io.tidemark.server.limit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.channel.embedded.EmbeddedChannel;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.raft.OffsetCommit;
import io.tidemark.raft.start.Troubles;
import io.tidemark.server.access.AccessControl;
import io.tidemark.server.access.Caller;
import io.tidemark.server.remoting.ClientLimit;
import io.tidemark.server.remoting.FakeOffsetStore;
import io.tidemark.server.remoting.RateLimitedLog;
import io.tidemark.server.remoting.RequestObserver;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.settings.LimitSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** What connections from one address may do for the accounts that sign on them. */
class ClientQuotaTest {

    private static final Caller ANYBODY = new Caller(Caller.ANONYMOUS, "10.0.0.7", "");
    private static final Caller BILLING = ANYBODY.as("billing");
    private static final Caller AUDIT = ANYBODY.as("audit");

    private final FakeOffsetStore store = new FakeOffsetStore();
    private final List<ClientLimit> limited = new ArrayList<>();
    private final List<RequestExchange> completed = new ArrayList<>();
    private long nanos;

    @AfterEach
    void close() {
        store.close();
    }

    private ClientLimits limits(LimitSettings settings) {
        return limits(settings, AccessControl.open());
    }

    private ClientLimits limits(LimitSettings settings, AccessControl access) {
        RequestObserver observer = new RequestObserver() {
            @Override
            public void limited(ClientLimit limit) {
                limited.add(limit);
            }
        };
        RateLimitedLog log = new RateLimitedLog(LoggerFactory.getLogger(ClientQuotaTest.class));
        return new ClientLimits(settings, access, store, new BrokerNames(""), observer, log, () -> nanos);
    }

    private static ClientLimits.Quota connect(ClientLimits limits, EmbeddedChannel connection) {
        return Objects.requireNonNull(limits.connect(connection), "quota");
    }

    private RequestExchange exchange(ClientLimits.Quota quota) {
        return new RequestExchange(
                completed::add, quota, RemotingCommand.request(RequestCode.HEART_BEAT, 1, ExtFields.EMPTY), 0);
    }

    /** How many of a hundred commits are taken. */
    private int commits(ClientLimits.Quota quota, Caller caller) {
        OffsetCommit commit = new OffsetCommit(List.of(new Position(PositionKey.of("", "topic", "group", 0), 1)));
        int taken = 0;
        for (int i = 0; i < 100; i++) {
            RequestExchange exchange = exchange(quota);
            if (!exchange.rejectBeyondQuota(caller) && !exchange.rejectBeyondQuota(commit)) {
                taken++;
            }
        }
        return taken;
    }

    @Test
    void connectionBeyondTheAccountsLimitIsRejectedAndClosed() {
        ClientLimits limits = limits(new LimitSettings(0, 1, 0, 0, 0, 1, 0));
        EmbeddedChannel first = new EmbeddedChannel();
        EmbeddedChannel second = new EmbeddedChannel();
        ClientLimits.Quota firstQuota = connect(limits, first);
        ClientLimits.Quota secondQuota = connect(limits, second);
        assertThat(exchange(firstQuota).rejectBeyondQuota(BILLING)).isFalse();
        assertThat(exchange(firstQuota).rejectBeyondQuota(BILLING)).isFalse();
        assertThat(exchange(secondQuota).rejectBeyondQuota(ANYBODY)).isFalse();
        assertThat(exchange(secondQuota).rejectBeyondQuota(AUDIT)).isFalse();

        RequestExchange surplus = exchange(secondQuota);
        assertThat(surplus.rejectBeyondQuota(BILLING)).isTrue();
        assertThat(completed).containsExactly(surplus);
        assertThat(surplus.error()).isEqualTo(ErrorKind.BUSY);
        assertThat(remark(surplus)).contains("account=billing", "connectionsPerAccountMax=1");
        assertThat(limited).containsExactly(ClientLimit.ACCOUNT_CONNECTIONS);
        assertThat(second.isOpen()).isTrue();
        Objects.requireNonNull(surplus.afterwards()).run();
        assertThat(second.isOpen()).isFalse();

        // A closed connection no longer counts, and neither does one on which another account signs.
        ClientLimits.Quota third = connect(limits, new EmbeddedChannel());
        assertThat(exchange(third).rejectBeyondQuota(AUDIT)).isFalse();
        first.close().syncUninterruptibly();
        assertThat(exchange(third).rejectBeyondQuota(BILLING)).isFalse();
        assertThat(exchange(connect(limits, new EmbeddedChannel())).rejectBeyondQuota(AUDIT))
                .isFalse();
    }

    @Test
    void closedConnectionDoesNotCountAgainstItsAccount() {
        ClientLimits limits = limits(new LimitSettings(0, 1, 0, 0, 0, 1, 0));
        EmbeddedChannel gone = new EmbeddedChannel();
        ClientLimits.Quota quota = connect(limits, gone);
        gone.close().syncUninterruptibly();

        assertThat(exchange(quota).rejectBeyondQuota(BILLING)).isFalse();
        assertThat(exchange(connect(limits, new EmbeddedChannel())).rejectBeyondQuota(BILLING))
                .isFalse();
    }

    @Test
    void accountOverItsRateDoesNotAffectOthersAtItsAddress() {
        ClientLimits limits = limits(new LimitSettings(0, 0, 3, 1, 0, 1, 0));
        ClientLimits.Quota first = connect(limits, new EmbeddedChannel());
        ClientLimits.Quota second = connect(limits, new EmbeddedChannel());

        assertThat(commits(first, BILLING)).isEqualTo(10);
        assertThat(commits(second, BILLING)).isZero();
        assertThat(limited).hasSize(190).containsOnly(ClientLimit.ACCOUNT_COMMITS);

        assertThat(commits(second, AUDIT)).isEqualTo(10);
        assertThat(commits(first, ANYBODY)).isEqualTo(10);
        assertThat(limited).endsWith(ClientLimit.ADDRESS_COMMITS);
    }

    @Test
    void commitRejectedForCapacityDoesNotCountAgainstTheRate() {
        ClientLimits limits = limits(new LimitSettings(0, 0, 1, 0, 0, 5, 5));
        ClientLimits.Quota greedy = connect(limits, new EmbeddedChannel());
        ClientLimits.Quota other = connect(limits, new EmbeddedChannel());
        assertThat(commits(greedy, ANYBODY)).isZero();
        assertThat(limited).hasSize(100).containsOnly(ClientLimit.NEW_POSITIONS);

        store.commitAndWait(List.of(new Position(PositionKey.of("", "topic", "group", 0), 1)));
        assertThat(commits(other, ANYBODY)).isEqualTo(10);
    }

    @Test
    void newPositionQuotaRefillsAfterAnHourAndNotOnReconnect() {
        ClientLimits limits = limits(new LimitSettings(0, 0, 0, 0, 3, 100, 0));
        EmbeddedChannel first = new EmbeddedChannel();
        assertThat(commits(connect(limits, first), ANYBODY)).isEqualTo(3);
        first.finishAndReleaseAll();

        nanos += TimeUnit.MINUTES.toNanos(59);
        limits.tidy();
        ClientLimits.Quota second = connect(limits, new EmbeddedChannel());
        assertThat(commits(second, ANYBODY)).isZero();

        nanos += TimeUnit.MINUTES.toNanos(1);
        assertThat(commits(second, ANYBODY)).isEqualTo(3);
    }

    @Test
    void rateLimitedCommitDoesNotUseTheNewPositionQuota() {
        ClientLimits.Quota quota = connect(limits(new LimitSettings(0, 0, 1, 0, 15, 100, 0)), new EmbeddedChannel());
        assertThat(commits(quota, ANYBODY)).isEqualTo(10);
        assertThat(limited).containsOnly(ClientLimit.ADDRESS_COMMITS);

        nanos += TimeUnit.MINUTES.toNanos(1);
        assertThat(commits(quota, ANYBODY)).isEqualTo(5);
    }

    @Test
    void anAccountMayHaveLimitsOfItsOwn(@TempDir Path directory) throws Exception {
        String secret = "billing.secretKey=" + "s".repeat(16) + "\n";
        Path file = Files.writeString(
                directory.resolve("accounts.conf"),
                secret + "billing.commitsPerSecondMax=2\nbilling.connectionsMax=1\n");
        AccessControl access = AccessControl.by(file, new Troubles());
        ClientLimits limits = limits(new LimitSettings(0, 0, 0, 1, 0, 1, 0), access);
        ClientLimits.Quota first = connect(limits, new EmbeddedChannel());
        ClientLimits.Quota second = connect(limits, new EmbeddedChannel());

        assertThat(commits(first, BILLING)).isEqualTo(20);
        assertThat(remark(completed.get(0))).contains("account=billing", "billing.commitsPerSecondMax=2");
        assertThat(commits(second, AUDIT)).isEqualTo(10);
        completed.clear();
        assertThat(exchange(second).rejectBeyondQuota(BILLING)).isTrue();
        assertThat(remark(completed.get(0))).contains("account=billing", "billing.connectionsMax=1");

        Files.writeString(file, secret + "billing.commitsPerSecondMax=0\n");
        access.refresh();
        assertThat(commits(first, BILLING)).isEqualTo(100);
        assertThat(exchange(second).rejectBeyondQuota(BILLING)).isFalse();
    }

    @Test
    void accountAtItsLimitCanOnlyMoveExistingPositions(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("accounts.conf"), """
                billing.secretKey=%1$s
                billing.*@billing=COMMIT
                billing.positionsMax=5
                audit.secretKey=%1$s
                audit.*@*=COMMIT
                audit.positionsMax=3
                """.formatted("s".repeat(16)));
        store.commitAndWait(positions(0, 1, 2));
        try (ClientLimits limits = limits(LimitSettings.NONE, AccessControl.by(file, new Troubles()))) {
            ClientLimits.Quota billing = connect(limits, new EmbeddedChannel());
            ClientLimits.Quota audit = connect(limits, new EmbeddedChannel());
            assertThat(exchange(billing).rejectBeyondQuota(BILLING)).isFalse();
            assertThat(exchange(audit).rejectBeyondQuota(AUDIT)).isFalse();
            assertThat(isRejected(audit, 3)).as("before they are counted").isFalse();

            limits.tidy();
            await().untilAsserted(() -> assertThat(isRejected(audit, 3)).isTrue());
            assertThat(remark(completed.get(0)))
                    .startsWith("account=audit may commit to 3 positions")
                    .contains("audit.positionsMax=3");
            assertThat(completed.get(0).error()).isEqualTo(ErrorKind.NO_SPACE);
            assertThat(limited).containsExactly(ClientLimit.ACCOUNT_POSITIONS);
            assertThat(isRejected(audit, 0, 1, 2)).isFalse();

            assertThat(isRejected(billing, 3, 4)).isFalse();
            assertThat(isRejected(billing, 3, 4, 5)).isTrue();
            assertThat(isRejected(billing, 0, 1, 2, 3, 4))
                    .as("a batch of which two are new")
                    .isFalse();
            assertThat(isRejected(billing, 0, 1, 2, 3, 4, 5)).isTrue();
        }
    }

    private boolean isRejected(ClientLimits.Quota quota, int... queueIds) {
        return exchange(quota).rejectBeyondQuota(new OffsetCommit(positions(queueIds)));
    }

    private static List<Position> positions(int... queueIds) {
        return IntStream.of(queueIds)
                .mapToObj(queueId -> new Position(PositionKey.of("", "orders", "billing", queueId), 1))
                .toList();
    }

    private static String remark(RequestExchange exchange) {
        return String.valueOf(Objects.requireNonNull(exchange.response()).remark());
    }
}
