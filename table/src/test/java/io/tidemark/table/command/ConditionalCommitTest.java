package io.tidemark.table.command;

import static io.tidemark.table.command.ConditionalPosition.ABSENT;
import static io.tidemark.table.command.ConditionalPosition.ANY;
import static io.tidemark.table.command.ConditionalPosition.FORWARD;
import static io.tidemark.table.command.LevelFourTable.commit;
import static io.tidemark.table.command.Rejection.Kind.CONDITION_FAILED;
import static io.tidemark.table.command.Rejection.Kind.FENCED;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.table.FrozenOffsets;
import io.tidemark.table.GroupClaim;
import io.tidemark.table.OffsetView;
import io.tidemark.table.RowSelection;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Conditional commits, and the group claims that fence them. */
class ConditionalCommitTest {

    private final LevelFourTable store = new LevelFourTable();

    private static ConditionalPosition position(int queueId, long offset, long condition) {
        return new ConditionalPosition(new Position(new PositionKey("t@g", queueId), offset), condition);
    }

    private static ConditionalCommit commitIf(ConditionalPosition... positions) {
        return new ConditionalCommit(0, List.of(positions), null);
    }

    private static ConditionalCommit fenced(long token, long sequence, long offset) {
        return new ConditionalCommit(0, List.of(position(0, offset, ANY)), new Fence("g", "", token, sequence));
    }

    private static ClaimGroup claim(String group, String scope, long previousToken, long session) {
        return new ClaimGroup(0, group, scope, previousToken, "host-" + session, session);
    }

    private List<GroupClaim> claims() {
        return store.table.freeze().groupClaims();
    }

    @Test
    void eachConditionIsCheckedAgainstTheStoredOffset() {
        assertThat(store.reject(commitIf(position(0, 5, 0)), CONDITION_FAILED))
                .startsWith("row=t@g queueId=0 has no offset, expected offset=0, nothing was changed");
        store.apply(commitIf(position(0, 5, ABSENT), position(1, 0, FORWARD)));
        assertThat(store.reject(commitIf(position(0, 6, ABSENT)), CONDITION_FAILED))
                .contains("has offset=5, expected no offset");
        assertThat(store.reject(commitIf(position(0, 4, FORWARD)), CONDITION_FAILED))
                .contains("has offset=5, expected at most offset=4");
        store.reject(commitIf(position(0, 6, 4)), CONDITION_FAILED);

        store.apply(commitIf(position(0, 5, FORWARD)));
        store.apply(commitIf(position(0, 3, 5)));
        store.apply(commitIf(position(0, 2, ANY)));
        assertThat(store.offset("t@g", 0)).isEqualTo(2);
    }

    @Test
    void oneFailedConditionRejectsAllPositionsAndKeepsTheSequence() {
        long token = store.apply(claim("g", "", 0, 1));
        Fence fence = new Fence("g", "", token, 1);

        store.reject(
                new ConditionalCommit(0, List.of(position(0, 5, ANY), position(1, 5, 4)), fence), CONDITION_FAILED);

        assertThat(store.offset("t@g", 0)).isEqualTo(OffsetView.NONE);
        store.apply(fenced(token, 1, 5));
    }

    @Test
    void aHeldPositionIsReportedBeforeAFailedCondition() {
        store.apply(new ResetOffsets(commit("t@g", 1, 3)));

        assertThat(store.reject(commitIf(position(0, 5, 4), position(1, 5, ANY)), Rejection.Kind.HELD))
                .startsWith("row=t@g queueId=1 was reset");
    }

    @Test
    void aDelayedCommitCannotOvertakeALaterOne() {
        long token = store.apply(claim("g", "", 0, 1));
        store.apply(fenced(token, 2, 20));

        assertThat(store.reject(fenced(token, 1, 10), FENCED)).contains("sequence=1 is not above");
        store.reject(fenced(token, 2, 10), FENCED);
        assertThat(store.offset("t@g", 0)).isEqualTo(20);
    }

    @Test
    void aReplacedOwnerCanNeitherCommitNorReleaseNorClaimAgain() {
        long old = store.apply(claim("g", "", 0, 1));
        store.apply(fenced(old, 7, 10));
        long token = store.apply(claim("g", "", old, 2));

        assertThat(store.reject(fenced(old, 8, 11), FENCED))
                .isEqualTo("fenced: token=1 is not the current token, nothing was changed; group=g is claimed by"
                        + " owner=host-2 with token=3 sequence=0");
        store.reject(new ReleaseGroupClaim(0, "g", "", old), FENCED);
        store.reject(claim("g", "", 0, 1), FENCED);
        store.apply(fenced(token, 1, 12));
    }

    @Test
    void repeatingAClaimOrAReleaseChangesNothing() {
        long token = store.apply(claim("g", "", 0, 1));
        store.apply(fenced(token, 7, 10));
        store.apply(claim("g", "", 0, 1));
        assertThat(claims()).containsExactly(new GroupClaim("g", "", token, "host-1", 1, 7));

        store.apply(new ReleaseGroupClaim(0, "g", "", token));
        store.apply(new ReleaseGroupClaim(0, "g", "", token));
        assertThat(store.reject(fenced(token, 8, 11), FENCED)).endsWith("group=g has no claim");
    }

    @Test
    void onlyDeletingAWholeGroupRemovesItsClaims() {
        store.apply(claim("g2", "", 0, 1));
        long heapBytes = store.table.heapBytes();
        IntStream.range(0, 600).forEach(queue -> store.apply(claim("g", "q" + queue, 0, 1)));
        store.apply(new DeleteOffsets(0, new RowSelection("t", "g", RowSelection.ANY_BROKER)));
        store.apply(new DeleteOffsets(0, new RowSelection("", "g", "")));
        FrozenOffsets before = store.table.freeze();

        store.apply(new DeleteOffsets(0, new RowSelection("", "g", RowSelection.ANY_BROKER)));

        assertThat(before.groupClaims()).hasSize(601);
        assertThat(claims()).extracting(GroupClaim::group).containsExactly("g2");
        assertThat(store.table.heapBytes()).isEqualTo(heapBytes);
    }

    @Test
    void aFullTableAcceptsOnlyTheReplacementOfAClaim() {
        store.table.apply(
                1,
                1,
                0,
                editor -> IntStream.range(0, GroupClaim.COUNT_MAX)
                        .forEach(scope -> editor.putGroupClaim("g" + scope % 100, "q" + scope, "host", 1)));

        assertThat(store.reject(claim("g", "", 0, 2), Rejection.Kind.NO_SPACE)).contains("100000 group claims");
        store.apply(claim("g7", "q7", 1, 2));
    }

    @Test
    void oneGroupCannotUseUpTheClaimsOfOthers() {
        IntStream.range(0, GroupClaim.OF_GROUP_MAX).forEach(scope -> store.apply(claim("g", "q" + scope, 0, 1)));

        assertThat(store.reject(claim("g", "", 0, 1), Rejection.Kind.NO_SPACE))
                .contains("group=g has the maximum of 4096 claims");
        store.apply(claim("other", "", 0, 1));
        long token = store.apply(claim("g", "q0", 1, 2));
        store.apply(new ReleaseGroupClaim(0, "g", "q0", token));
        store.apply(claim("g", "", 0, 1));
    }
}
