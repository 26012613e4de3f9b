package io.tidemark.raft.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.raft.cluster.Leadership;
import org.junit.jupiter.api.Test;

class ElectionTimerWatchTest {

    private static final PeerId SELF = FakeGroup.peer(1);

    private final FakeGroup group = new FakeGroup();
    private final Leadership leadership = new Leadership();
    private final ElectionTimerWatch watch = new ElectionTimerWatch(group.members, leadership);

    @Test
    void nodeStartedAsALearnerLacksTheTimerUntilANewTermAsVoter() {
        group.removeVoter(SELF);
        group.addLearner(SELF);
        watch.nodeStarted();
        leadership.follow(FakeGroup.peer(2), 1);
        assertThat(watch.lacksTimer()).isTrue();

        group.removeLearner(SELF);
        group.addVoter(SELF);
        leadership.lose();
        assertThat(watch.lacksTimer()).isTrue();

        leadership.follow(FakeGroup.peer(3), 2);
        assertThat(watch.lacksTimer()).isFalse();
    }

    @Test
    void nodeStartedAsAVoterOrNonMemberHasTheTimer() {
        watch.nodeStarted();
        assertThat(watch.lacksTimer()).isFalse();

        group.removeVoter(SELF);
        watch.nodeStarted();
        assertThat(watch.lacksTimer()).isFalse();
    }
}
