package io.tidemark.server.handler.offset;

import static io.tidemark.server.remoting.AccountSession.offsets;
import static io.tidemark.server.remoting.BrokerSession.errorOf;
import static io.tidemark.server.remoting.BrokerSession.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.ConditionalCommitBody;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.GroupChangesBody;
import io.tidemark.core.protocol.GroupClaimResponseHeader;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.WatchResponseHeader;
import io.tidemark.server.remoting.AccountFixture;
import io.tidemark.server.remoting.AccountSession;
import io.tidemark.server.remoting.BrokerSession;
import io.tidemark.server.remoting.ServedStore;
import io.tidemark.server.settings.LimitSettings;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Conditional commits, groups' claims and the group watch. */
class ConditionalCommitRequestsTest extends AccountFixture {

    private static RemotingCommand commitIf(AccountSession session, String fields, String position, long condition)
            throws Exception {
        return session.call(
                RequestCode.COMMIT_IF,
                fields,
                ConditionalCommitBody.of(offsets(position), new long[] {condition})
                        .encode());
    }

    private static GroupClaimResponseHeader claimOf(AccountSession session) throws Exception {
        return GroupClaimResponseHeader.from(
                succeeded(session.call(RequestCode.DESCRIBE_GROUP_CLAIM, "consumerGroup=billing scope=q0"))
                        .extFields());
    }

    private static RemotingCommand claim(AccountSession session, long previousToken, long number) throws Exception {
        return session.call(
                RequestCode.CLAIM_GROUP,
                "consumerGroup=billing scope=q0 owner=c" + number + " session=" + number + " previousToken="
                        + previousToken);
    }

    @Test
    void eachConditionIsChecked() throws Exception {
        AccountSession app = as("app");

        succeeded(commitIf(app, "", "orders billing 0 5", ConditionalCommitBody.ABSENT));
        assertThat(List.of(
                        commitIf(app, "", "orders billing 0 6", ConditionalCommitBody.ABSENT),
                        commitIf(app, "", "orders billing 0 4", ConditionalCommitBody.FORWARD),
                        commitIf(app, "", "orders billing 0 6", 4)))
                .extracting(RemotingCommand::code, BrokerSession::errorOf)
                .containsOnly(tuple(4005, ErrorKind.CONDITION_FAILED));
        succeeded(commitIf(app, "", "orders billing 0 6", ConditionalCommitBody.FORWARD));
        succeeded(commitIf(app, "", "orders billing 0 3", 6));
        succeeded(commitIf(app, "", "orders billing 0 2", ConditionalCommitBody.ANY));

        assertThat(ops.describe("billing")).containsExactly("orders billing 0 2");
        assertThat(errorOf(commitIf(app, "", "orders payroll 0 1", ConditionalCommitBody.ANY)))
                .isEqualTo(ErrorKind.NO_PERMISSION);
    }

    @Test
    void aClaimFencesItsPredecessorAndDelayedCommits() throws Exception {
        AccountSession app = as("app");
        assertThat(claimOf(app).token()).isZero();
        long first = AccountSession.revisionOf(claim(app, 0, 1));
        String fence = "consumerGroup=billing scope=q0 token=" + first + " sequence=";

        succeeded(commitIf(app, fence + 2, "orders billing 0 5", ConditionalCommitBody.ANY));
        assertThat(errorOf(commitIf(app, fence + 1, "orders billing 0 4", ConditionalCommitBody.ANY)))
                .isEqualTo(ErrorKind.FENCED);
        assertThat(claimOf(app))
                .extracting(c -> c.token(), c -> c.owner(), c -> c.session(), c -> c.sequence())
                .containsExactly(first, "c1", 1L, 2L);
        assertThat(commitIf(ops, fence + 3, "orders payroll 0 4", ConditionalCommitBody.ANY)
                        .remark())
                .startsWith("positions[0].consumerGroup=payroll");

        assertThat(errorOf(claim(app, 0, 2))).isEqualTo(ErrorKind.FENCED);
        assertThat(errorOf(claim(as("reader"), first, 2))).isEqualTo(ErrorKind.NO_PERMISSION);
        long second = AccountSession.revisionOf(claim(app, first, 2));
        assertThat(errorOf(commitIf(app, fence + 3, "orders billing 0 6", ConditionalCommitBody.ANY)))
                .isEqualTo(ErrorKind.FENCED);

        succeeded(app.call(RequestCode.RELEASE_GROUP_CLAIM, "consumerGroup=billing scope=q0 token=" + second));
        assertThat(claimOf(app).token()).isZero();
        assertThat(ops.describe("billing")).containsExactly("orders billing 0 5");
    }

    @Test
    void anAccountThatMayNotClaimTheGroupCannotAdvanceItsClaim() throws Exception {
        long token = AccountSession.revisionOf(claim(as("app"), 0, 1));
        String fence = "consumerGroup=billing scope=q0 token=" + token + " sequence=" + Long.MAX_VALUE;
        AccountSession narrow = as("narrow");

        assertThat(errorOf(commitIf(narrow, fence, "orders billing 0 5", ConditionalCommitBody.ANY)))
                .isEqualTo(ErrorKind.NO_PERMISSION);
        assertThat(claimOf(ops).sequence()).isZero();
        succeeded(commitIf(narrow, "", "orders billing 0 5", ConditionalCommitBody.ANY));
    }

    @Test
    void theLimitsOfCommitsApply() throws Exception {
        served.close();
        served = AccountSession.serve(directory, new LimitSettings(0, 0, 0, 1, 0, 100, 100));
        served.store.commitAndWait(IntStream.range(0, 1_000)
                .mapToObj(queue -> new Position(PositionKey.of("", "orders", "billing", queue), 1))
                .toList());
        AccountSession owner = as("owner");

        assertThat(List.of(
                        commitIf(owner, "", "new billing 0 1", ConditionalCommitBody.ANY),
                        owner.call(
                                RequestCode.COMMIT_OFFSETS,
                                "byOperator=true",
                                offsets("new billing 0 1").encode())))
                .extracting(BrokerSession::errorOf)
                .containsOnly(ErrorKind.NO_SPACE);

        owner.commit(IntStream.range(0, 1_000)
                .mapToObj(queue -> "orders billing " + queue + " 2")
                .toArray(String[]::new));

        assertThat(List.of(
                        commitIf(owner, "", "orders billing 0 3", ConditionalCommitBody.ANY),
                        owner.call(
                                RequestCode.COMMIT_OFFSETS,
                                "byOperator=true",
                                offsets("orders billing 0 3").encode()),
                        claim(owner, 0, 1),
                        owner.call(RequestCode.RELEASE_GROUP_CLAIM, "consumerGroup=billing token=1")))
                .extracting(BrokerSession::errorOf)
                .containsOnly(ErrorKind.BUSY);
        // As a signed reset, a signed restore is exempt from the rate and may use the reserve.
        succeeded(owner.call(
                RequestCode.RESTORE_OFFSETS, "", offsets("new billing 0 1").encode()));
    }

    @Test
    void unsignedRestoresAndBookmarksCountAsCommits() throws Exception {
        served.close();
        served = new ServedStore(
                ServedStore.settings(16, new LimitSettings(0, 0, 1, 0, 0, 10_000, 0), Duration.ofMinutes(2)));
        AccountSession anybody = as("");
        anybody.commit(IntStream.range(0, 1_000)
                .mapToObj(queue -> "orders billing " + queue + " 2")
                .toArray(String[]::new));

        assertThat(List.of(
                        anybody.call(
                                RequestCode.RESTORE_OFFSETS,
                                "",
                                offsets("orders billing 0 1").encode()),
                        anybody.call(RequestCode.CREATE_BOOKMARK, "name=a"),
                        anybody.call(RequestCode.DELETE_BOOKMARK, "name=a")))
                .extracting(BrokerSession::errorOf)
                .containsOnly(ErrorKind.BUSY);
    }

    @Test
    void aWatchReturnsItsGroupsChanges() throws Exception {
        AccountSession app = as("app");
        long since = AccountSession.revisionOf(app.call(RequestCode.WATCH_GROUP, "consumerGroup=billing"));
        long revision = ops.commit("orders billing 3 5", "orders payroll 0 6");

        RemotingCommand response =
                succeeded(app.call(RequestCode.WATCH_GROUP, "consumerGroup=billing waitMillis=30000 since=" + since));

        assertThat(WatchResponseHeader.from(response.extFields())).isEqualTo(new WatchResponseHeader(revision, false));
        assertThat(GroupChangesBody.decode(response.body()).changes())
                .extracting(c -> c.topic(), c -> c.queueId(), c -> c.before(), c -> c.after(), c -> c.revision())
                .containsExactly(tuple("orders", 3, -1L, 5L, revision));
        assertThat(errorOf(app.call(RequestCode.WATCH_GROUP, "consumerGroup=payroll")))
                .isEqualTo(ErrorKind.NO_PERMISSION);
    }
}
