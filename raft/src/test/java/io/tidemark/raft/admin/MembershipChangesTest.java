package io.tidemark.raft.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.raft.StoreSettings.MemberAddress;
import io.tidemark.raft.StoreStatus;
import io.tidemark.raft.admin.AdminResult.Ending;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MembershipChangesTest {

    private final FakeGroup group = new FakeGroup();

    private Optional<PeerId> takesOver = Optional.of(FakeGroup.peer(2));
    private int handOvers;

    private int initialFormatLevel = FormatLevel.OLDEST;
    private long term = 1;

    private final MembershipChanges changes = leader();

    private MembershipChanges leader() {
        return new MembershipChanges(
                group.members,
                group,
                group::ask,
                new LearnerPromotion(group.members, group, this::handOver),
                this::handOver,
                new FormatCompatibility(initialFormatLevel),
                () -> term);
    }

    private Optional<PeerId> handOver(boolean onlyDrained) {
        handOvers++;
        return takesOver;
    }

    private static MemberAddress member(String name, int number) {
        return new MemberAddress(name, "127.0.0.1", number);
    }

    private static void requireRejected(AdminResult result, String... remarks) {
        assertThat(result.ending()).as(result.remark()).isEqualTo(Ending.REJECTED);
        assertThat(result.remark()).contains(remarks);
    }

    private static void requireDone(AdminResult result, String... remarks) {
        assertThat(result.ending()).as(result.remark()).isEqualTo(Ending.DONE);
        assertThat(result.remark()).contains(remarks);
    }

    private static void requireAskAgain(AdminResult result, String... remarks) {
        assertThat(result.ending()).as(result.remark()).isEqualTo(Ending.ASK_AGAIN);
        assertThat(result.remark()).contains(remarks);
    }

    // ---- add ----

    @Test
    void waitingNodeBecomesANamedLearner() throws InterruptedException {
        group.runs(4);
        requireDone(changes.add(member("n4", 4)), "node=n4", "learner");
        assertThat(group.learners()).isEqualTo("n4");
        assertThat(group.voters()).isEqualTo("n1 n2 n3");
        assertThat(group.members.list(PeerId::getIp))
                .contains(new StoreStatus.Member("n4", "127.0.0.1:4", false, "127.0.0.1"));
    }

    @Test
    void addIsIdempotent() throws InterruptedException {
        group.runs(4);
        changes.add(member("n4", 4));
        requireDone(changes.add(member("n4", 4)), "learner already");
        requireDone(changes.add(member("n2", 2)), "voter already");
        assertThat(group.changes).containsExactly("+learner n4");
    }

    @Test
    void addWaitsForTheNodeToStart() throws InterruptedException {
        requireAskAgain(changes.add(member("n4", 4)), "127.0.0.1:4", "start node=n4");
        assertThat(group.changes).isEmpty();
    }

    @Test
    void aNameOrAnAddressThatIsTakenIsRejected() throws InterruptedException {
        group.runs(4);
        requireRejected(changes.add(member("n2", 4)), "n2", "taken", "127.0.0.1:2");
        requireRejected(changes.add(member("n4", 2)), "127.0.0.1:2", "taken", "n2");
        assertThat(group.changes).isEmpty();
    }

    @Test
    void nodeWithADifferentNameIsRejected() throws InterruptedException {
        group.runs(4, "n5", 0, false);
        requireRejected(changes.add(member("n4", 4)), "n5=127.0.0.1:4");
        assertThat(group.changes).isEmpty();
    }

    @Test
    void silentUnnamedMemberAtTheAddressCountsAsAdded() throws InterruptedException {
        group.addLearner(FakeGroup.peer(4));
        requireDone(changes.add(member("n4", 4)), "learner already");
    }

    @Test
    void removedMembersAddressCanBeReused() throws InterruptedException {
        changes.remove("n3");
        group.runs(3, "n7", 0, false);
        requireDone(changes.add(member("n7", 3)), "node=n7");
        assertThat(group.members.list(PeerId::getIp))
                .contains(new StoreStatus.Member("n7", "127.0.0.1:3", false, "127.0.0.1"));
    }

    // ---- promote ----

    @Test
    void aLearnerThatHasCaughtUpBecomesAVoterInTwoChanges() throws InterruptedException {
        group.runs(4);
        changes.add(member("n4", 4));
        requireAskAgain(changes.promote("n4"), "voter");
        requireDone(changes.promote("n4"), "voter");
        assertThat(group.changes).containsExactly("+learner n4", "-learner n4", "+voter n4");
        assertThat(group.voters()).isEqualTo("n1 n2 n3 n4");
        assertThat(handOvers).isZero();
    }

    @Test
    void aLearnerThatIsBehindOrSilentIsWaitedFor() throws InterruptedException {
        group.runs(4, "n4", 0, false);
        changes.add(member("n4", 4));
        group.committedTo(5_000);
        requireAskAgain(changes.promote("n4"), "5000 entries behind");
        // The log went on, without which some learners never do.
        requireAskAgain(changes.promote("n4"), "5001 entries behind");
        group.isDown(4);
        requireAskAgain(changes.promote("n4"), "does not respond at 127.0.0.1:4", "start it");
        assertThat(group.changes).containsExactly("+learner n4");
    }

    @Test
    void promotingAVoterChangesNothing() throws InterruptedException {
        requireDone(changes.promote("n2"), "is a voter");
        requireDone(changes.promote("n1"), "is a voter");
        assertThat(group.changes).isEmpty();
    }

    @Test
    void nonMemberIsNotPromoted() throws InterruptedException {
        requireRejected(changes.promote("n9"), "node=n9 is not known", "[n1, n2, n3]", "add it first");
        group.removeVoter(FakeGroup.peer(3));
        group.isDown(3);
        requireRejected(changes.promote("n3"), "not a member", "add it first", "n3=127.0.0.1:3");
        group.runs(3, "n7", 0, false);
        requireRejected(changes.promote("n3"), "not a member");
        assertThat(group.changes).containsExactly("-voter n3");
    }

    /** Each command asks again and again until it is done: one that is still at it must not undo a removal. */
    @Test
    void removedNodeReturnsOnlyThroughAdd() throws InterruptedException {
        group.runs(4);
        changes.add(member("n4", 4));
        requireDone(changes.remove("n4"), "was removed; stop it");
        requireRejected(changes.promote("n4"), "not a member", "add it first");
        requireRejected(changes.replace("n4"), "not a member", "add it first");
        changes.add(member("n4", 4));
        requireAskAgain(changes.promote("n4"), "is a voter");
        group.isDown(4);
        requireAskAgain(changes.replace("n4"), "is a learner now");
    }

    @Test
    void interruptedPromotionResumes() throws InterruptedException {
        group.runs(4);
        changes.add(member("n4", 4));
        group.lastsAfter(0);
        assertThat(changes.promote("n4").ending()).isEqualTo(Ending.UNKNOWN);
        group.ends();
        requireAskAgain(changes.promote("n4"), "is a learner now");
        requireAskAgain(changes.promote("n4"), "is a voter");
        requireDone(changes.promote("n4"), "takes part");
        assertThat(group.voters()).isEqualTo("n1 n2 n3 n4");
    }

    @Test
    void aLaterLeaderDoesNotReadmitARemovedNode() throws InterruptedException {
        requireDone(changes.remove("n3"), "was removed; stop it");
        term++;
        MembershipChanges later = leader();

        requireRejected(later.promote("n3"), "not a member", "tidemark member add n3=127.0.0.1:3");
        requireRejected(later.replace("n3"), "not a member");
        group.isDown(3);
        requireRejected(later.replace("n3"), "not a member");
        assertThat(group.changes).containsExactly("-voter n3");
    }

    @Test
    void aLeaderDoesNotReadmitANodeThatWasRemovedBetweenTwoOfItsTerms() throws InterruptedException {
        group.runs(4);
        changes.add(member("n4", 4));
        changes.promote("n4");
        term++;
        requireDone(leader().remove("n4"), "was removed; stop it");
        term++;

        requireRejected(changes.promote("n4"), "not a member");
        assertThat(group.voters() + group.learners()).isEqualTo("n1 n2 n3");
    }

    @Test
    void aNodeWhoseBuildIsTooOldIsNeitherAddedNorPromoted() throws InterruptedException {
        group.runsOldBuild(4);
        requireRejected(changes.add(member("n4", 4)), "node=n4 runs a release of Tidemark before 0.8.0");
        assertThat(group.changes).isEmpty();

        group.runs(4);
        requireDone(changes.add(member("n4", 4)), "learner");
        group.runsOldBuild(4);
        requireRejected(changes.promote("n4"), "before 0.8.0");
        requireRejected(changes.replace("n4"), "before 0.8.0");
    }

    @Test
    void oldBuildsDirectoryCannotJoinAClusterStartedAtANewerLevel() throws InterruptedException {
        initialFormatLevel = FormatLevel.NEWEST;
        group.runs(4);

        requireRejected(leader().add(member("n4", 4)), "node=n4", "empty data directory");
        group.addLearner(FakeGroup.peer(4));
        requireRejected(leader().promote("n4"), "empty data directory");
    }

    @Test
    void unresponsiveVoterIsAskedAgain() throws InterruptedException {
        group.runs(4, "n4", Long.MAX_VALUE / 2, true);
        changes.add(member("n4", 4));
        changes.promote("n4");
        group.isSlow(4);
        requireAskAgain(changes.promote("n4"), "is a voter and does not respond");
        group.runs(4, "n4", Long.MAX_VALUE / 2, true);
        requireDone(changes.promote("n4"), "takes part");
        assertThat(handOvers).isOne();
    }

    @Test
    void aVoterWithoutElectionTimerIsNotForgottenWhenAnotherIsPromoted() throws InterruptedException {
        for (int number = 4; number <= 5; number++) {
            group.runs(number, "n" + number, Long.MAX_VALUE / 2, true);
            changes.add(member("n" + number, number));
            changes.promote("n" + number);
        }
        requireDone(changes.promote("n4"), "takes part");
        assertThat(handOvers).isOne();
    }

    @Test
    void failedPromotionRestoresTheLearnerAndCanBeRetried() throws InterruptedException {
        group.runs(4);
        changes.add(member("n4", 4));
        group.failsAfter(1);
        requireAskAgain(changes.promote("n4"), "is a learner again", "made to fail");
        assertThat(group.learners()).isEqualTo("n4");
        requireAskAgain(changes.promote("n4"), "is a voter");
        assertThat(group.voters()).isEqualTo("n1 n2 n3 n4");
    }

    @Test
    void promotionOfANodeStartedAsALearnerEndsWithALeadershipTransfer() throws InterruptedException {
        group.runs(4, "n4", Long.MAX_VALUE / 2, true);
        changes.add(member("n4", 4));
        changes.promote("n4");
        takesOver = Optional.empty();
        requireAskAgain(changes.promote("n4"), "needs a leadership transfer");
        takesOver = Optional.of(FakeGroup.peer(3));
        requireDone(changes.promote("n4"), "takes part");
        assertThat(handOvers).isEqualTo(2);
    }

    @Test
    void slowPromotionIsAwaitedAndStillTransfersLeadership() throws InterruptedException {
        group.runs(4, "n4", Long.MAX_VALUE / 2, true);
        changes.add(member("n4", 4));
        group.lastsAfter(1);
        assertThat(changes.promote("n4").ending()).isEqualTo(Ending.UNKNOWN);
        requireAskAgain(changes.promote("n4"), "in progress");
        requireAskAgain(changes.replace("n4"), "in progress");
        group.ends();
        requireDone(changes.promote("n4"), "takes part");
        assertThat(handOvers).isOne();
        assertThat(group.changes).containsExactly("+learner n4", "-learner n4", "+voter n4");
    }

    // ---- remove ----

    @Test
    void voterRemovalIsIdempotent() throws InterruptedException {
        requireDone(changes.remove("n3"), "was removed; stop it", "2 voters remain");
        requireDone(changes.remove("n3"), "is not a member");
        assertThat(group.changes).containsExactly("-voter n3");
    }

    @Test
    void aLearnerIsRemovedByNameOrByAddressWhetherItRunsOrNot() throws InterruptedException {
        group.runs(4);
        changes.add(member("n4", 4));
        group.isDown(4);
        requireDone(changes.remove("n4"), "was removed; stop it");
        group.addLearner(FakeGroup.peer(5));
        requireDone(changes.remove("127.0.0.1:5"), "was removed; stop it");
        assertThat(group.learners()).isEmpty();
    }

    @Test
    void voterIsNotRemovedIfTheRestLackAQuorum() throws InterruptedException {
        group.isDown(3);
        requireRejected(changes.remove("n2"), "only 1 of 2 voters respond", "not a quorum");
        requireRejected(changes.remove("n1"), "only 1 of 2 voters respond");
        assertThat(group.changes).isEmpty();
        assertThat(handOvers).isZero();
        requireDone(changes.remove("n3"), "2 voters remain");
    }

    @Test
    void onlyVoterIsNotRemoved() throws InterruptedException {
        changes.remove("n3");
        changes.remove("n2");
        requireRejected(changes.remove("n1"), "the only voter");
    }

    @Test
    void leaderTransfersLeadershipBeforeItsRemoval() throws InterruptedException {
        requireAskAgain(changes.remove("n1"), "transferred leadership to node=n2");
        assertThat(group.changes).isEmpty();
        takesOver = Optional.empty();
        requireRejected(changes.remove("n1"), "is the leader", "try again");
    }

    @Test
    void nonMemberIsNotRemoved() throws InterruptedException {
        requireRejected(changes.remove("n9"), "node=n9 is not known", "[n1, n2, n3]");
    }

    // ---- replace ----

    @Test
    void aVoterThatLostItsDiskComesBackStepByStep() throws InterruptedException {
        group.isDown(3);
        requireAskAgain(changes.replace("n3"), "learner now", "start it");
        requireAskAgain(changes.replace("n3"), "does not respond");
        group.runs(3);
        requireAskAgain(changes.replace("n3"), "is a voter");
        requireDone(changes.replace("n3"), "takes part");
        assertThat(group.changes).containsExactly("-voter n3", "+learner n3", "-learner n3", "+voter n3");
    }

    @Test
    void respondingVoterIsNotReplaced() throws InterruptedException {
        requireDone(changes.replace("n3"), "takes part");
        group.isSlow(3);
        requireAskAgain(changes.replace("n3"), "responded to a recent heartbeat");
        assertThat(group.changes).isEmpty();
    }

    /** As after a replacement that ended with a move of leadership to the new voter. */
    @Test
    void aLeaderIsNotReplaced() throws InterruptedException {
        requireDone(changes.replace("n1"), "is the leader", "takes part");
        assertThat(group.changes).isEmpty();
    }

    @Test
    void voterIsNotReplacedIfTheRestLackAQuorum() throws InterruptedException {
        group.isDown(2);
        group.isDown(3);
        requireRejected(changes.replace("n3"), "only 1 of 2 voters respond");
    }

    // ---- update ----

    private void moves(int from, int to) {
        group.isDown(from);
        group.runs(to, "n" + from, Long.MAX_VALUE / 2, false);
    }

    @Test
    void aVotersOldAddressLeavesBeforeItsNewAddressVotes() throws InterruptedException {
        moves(3, 4);
        requireAskAgain(changes.update(member("n3", 4)), "catching up");
        requireAskAgain(leader().update(member("n3", 4)), "is a voter at 127.0.0.1:4");
        requireDone(changes.update(member("n3", 4)), "takes part");
        requireDone(changes.update(member("n3", 4)), "takes part");
        assertThat(group.changes).containsExactly("+learner n4", "-learner n4", "-voter n3", "+voter n4");
    }

    @Test
    void aMovedLearnerStaysALearner() throws InterruptedException {
        group.runs(4);
        changes.add(member("n4", 4));
        moves(4, 5);
        requireAskAgain(changes.update(member("n4", 5)), "catching up");
        requireDone(changes.update(member("n4", 5)), "learner at 127.0.0.1:5");
        assertThat(group.learners()).isEqualTo("n5");
        assertThat(group.voters()).isEqualTo("n1 n2 n3");
    }

    @Test
    void aMovedNodeIsNeitherAddedNorPromotedBesideItsOldAddress() throws InterruptedException {
        moves(3, 4);
        requireRejected(changes.add(member("n3", 4)), "member update n3=127.0.0.1:4");
        changes.update(member("n3", 4));
        requireRejected(changes.promote("127.0.0.1:4"), "member update n3=127.0.0.1:4");
        assertThat(group.changes).containsExactly("+learner n4");
    }

    @Test
    void aMoveNeedsTheRightNodeAtTheNewAddressAndNoneAtTheOld() throws InterruptedException {
        requireAskAgain(changes.update(member("n3", 4)), "no node of this cluster responds at 127.0.0.1:4");
        requireRejected(changes.update(member("n3", 2)), "n2=127.0.0.1:2");
        requireRejected(changes.update(member("n3", 1)), "taken");
        group.runs(4, "n3", 0, false);
        requireRejected(changes.update(member("n3", 4)), "still runs at 127.0.0.1:3");
        group.runs(5);
        requireRejected(changes.update(member("n5", 5)), "no member is known as node=n5");
        assertThat(group.changes).isEmpty();
    }

    @Test
    void aMoveResumesAfterEachFailedChange() throws InterruptedException {
        moves(3, 4);
        changes.update(member("n3", 4));
        group.failsAfter(1);
        assertThat(changes.update(member("n3", 4)).ending()).isEqualTo(Ending.UNKNOWN);
        requireAskAgain(changes.update(member("n3", 4)), "catching up");
        group.failsAfter(2);
        assertThat(changes.update(member("n3", 4)).ending()).isEqualTo(Ending.UNKNOWN);

        requireRejected(leader().update(member("n3", 4)), "member add n3=127.0.0.1:4");
        requireAskAgain(changes.update(member("n3", 4)), "is a voter");
        assertThat(group.voters()).isEqualTo("n1 n2 n4");
    }

    @Test
    void aLeaderThatKnowsNoNameForTheOldAddressUsesTheNodesRecord() throws InterruptedException {
        group.addVoter(FakeGroup.peer(4));
        group.runs(5, "n4", Long.MAX_VALUE / 2, false);
        assertThat(group.ask(FakeGroup.peer(5))
                        .orElseThrow()
                        .withLastAddress("127.0.0.1:4")
                        .nodeId())
                .isEqualTo("n4");

        requireRejected(changes.add(member("n4", 5)), "member update");
        changes.update(member("n4", 5));
        changes.update(member("n4", 5));
        assertThat(group.voters()).isEqualTo("n1 n2 n3 n5");
    }

    // ---- all ----

    @Test
    void noChangeStartsWhileAnotherIsInFlight() throws InterruptedException {
        group.runs(4);
        group.changes();
        requireAskAgain(changes.add(member("n4", 4)), "in progress");
        requireAskAgain(changes.promote("n2"), "in progress");
        requireAskAgain(changes.remove("n2"), "in progress");
        requireAskAgain(changes.replace("n2"), "in progress");
        assertThat(group.changes).isEmpty();
    }

    @Test
    void aChangeThatFailsHasAnUnknownOutcome() throws InterruptedException {
        group.runs(4);
        group.failsAfter(0);
        assertThat(changes.add(member("n4", 4)).ending()).isEqualTo(Ending.UNKNOWN);
        group.failsAfter(0);
        assertThat(changes.remove("n3").ending()).isEqualTo(Ending.UNKNOWN);
        requireDone(changes.remove("n3"), "was removed; stop it");
    }
}
