package io.tidemark.raft.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.raft.admin.FakeGroup;
import io.tidemark.raft.identity.AddressRecord;
import io.tidemark.raft.identity.Standing;
import io.tidemark.raft.start.Trouble;
import io.tidemark.raft.start.Troubles;
import io.tidemark.raft.storage.DataDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MembershipWatchTest {

    private final FakeGroup group = new FakeGroup();
    private final Leadership leadership = new Leadership();
    private final Troubles troubles = new Troubles();
    private final List<PeerId> asked = new ArrayList<>();

    private Optional<Standing> leadersWord = Optional.empty();

    private final DataDirectory directory;
    private final AddressRecord address;
    private final MembershipWatch watch;

    MembershipWatchTest(@TempDir Path root) {
        directory = DataDirectory.at(root);
        address = new AddressRecord(directory);
        watch = new MembershipWatch(
                group.members,
                leadership,
                peer -> {
                    asked.add(peer);
                    return group.ask(peer);
                },
                () -> leadersWord,
                address,
                troubles);
    }

    @AfterEach
    void close() {
        watch.close();
    }

    private void look(int times) {
        for (int i = 0; i < times; i++) {
            watch.check();
        }
    }

    @Test
    void everyMemberIsAskedForItsNameOnceAfterEachChange() {
        leadership.lead(1);
        look(3);
        assertThat(asked).containsExactlyInAnyOrder(FakeGroup.peer(2), FakeGroup.peer(3));

        group.addLearner(FakeGroup.peer(4));
        look(2);
        assertThat(group.members.name(FakeGroup.peer(4))).isEqualTo("127.0.0.1:4");
        group.runs(4);
        look(1);
        assertThat(group.members.name(FakeGroup.peer(4))).isEqualTo("n4");
        asked.clear();
        look(2);
        assertThat(asked).isEmpty();
    }

    @Test
    void nodeIsKnownByItsSelfReportedName() {
        group.runs(3, "n7", 0, false);
        look(1);
        assertThat(group.members.name(FakeGroup.peer(3))).isEqualTo("n7");
        assertThat(group.members.peer("n7")).contains(FakeGroup.peer(3));
        assertThat(group.members.peer("n3")).isEmpty();
        assertThat(group.members.peer("127.0.0.1:3")).contains(FakeGroup.peer(3));
    }

    @Test
    void nonMemberWarnsUntilItHasALeader() {
        leadersWord = Optional.of(Standing.NO_MEMBER);
        look(2);
        assertThat(troubles.lines()).isEmpty();
        look(1);
        assertNoMember(true, true, "");

        leadership.follow(FakeGroup.peer(2), 1);
        look(1);
        assertThat(troubles.lines()).isEmpty();
    }

    @Test
    void removedLearnerWarnsEvenWithALeader() {
        group.removeVoter(FakeGroup.peer(1));
        group.addLearner(FakeGroup.peer(1));
        leadership.follow(FakeGroup.peer(2), 1);
        leadersWord = Optional.of(Standing.LEARNER);
        look(5);
        assertThat(troubles.lines()).isEmpty();
        leadersWord = Optional.of(Standing.NO_MEMBER);
        look(5);
        assertNoMember(true, true, "");
    }

    @Test
    void electionRaisesNoWarning() {
        leadersWord = Optional.of(Standing.VOTER);
        look(5);
        assertThat(troubles.lines()).isEmpty();
        leadersWord = Optional.empty();
        look(5);
        assertThat(troubles.lines()).isEmpty();
    }

    @Test
    void nodeThatLearnedOfItsRemovalWarnsEvenWithoutALeader() {
        look(1);
        group.removeVoter(group.members.self());
        look(3);
        assertNoMember(false, true, "");
    }

    @Test
    void aNodeAtANewAddressReportsTheChangeUntilItsMoveIsComplete() {
        address.update(FakeGroup.peer(9).getEndpoint());
        group.removeVoter(group.members.self());
        group.addVoter(FakeGroup.peer(9));
        look(3);
        assertNoMember(false, false, "127.0.0.1:9");

        leadersWord = Optional.of(Standing.NO_MEMBER);
        look(1);
        assertNoMember(true, false, "127.0.0.1:9");

        group.addLearner(group.members.self());
        look(1);
        assertThat(new AddressRecord(directory).last())
                .contains(FakeGroup.peer(9).getEndpoint());
        group.removeVoter(FakeGroup.peer(9));
        look(1);
        assertThat(new AddressRecord(directory).last())
                .contains(group.members.self().getEndpoint());
    }

    @Test
    void aNodeWithoutARecordOfItsAddressNamesBothCauses() {
        group.removeVoter(group.members.self());
        look(3);
        assertNoMember(false, false, "");
    }

    private void assertNoMember(boolean byLeader, boolean keptAddress, String formerAddress) {
        List<String> configuration =
                group.members.addresses().stream().map(Object::toString).toList();
        assertThat(troubles.lines())
                .containsExactly(troubles.line(new Trouble.NoMember(
                        "n1", "127.0.0.1:1", byLeader, keptAddress, formerAddress, configuration)));
    }
}
