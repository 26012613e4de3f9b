package io.tidemark.broker.host.dledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.apache.rocketmq.common.UtilAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test begins with 300 orders, which nearly fill three log files. */
class DledgerQueuesTest {
    private final DledgerMember first;
    private DledgerMember member;
    private final List<String> orders;

    DledgerQueuesTest(@TempDir Path directory) throws Exception {
        first = new DledgerMember(directory);
        member = first;
        orders = member.send("orders", 0, 300);
    }

    @AfterEach
    void close() throws Exception {
        first.close();
    }

    @Test
    void theRepairIndexesWhatTheRecoveryHasCut() throws Exception {
        List<String> young = member.send("young", 0, 3);
        List<String> late = member.send("late", 50, 3);
        member = member.crash();
        int cut = 306 - member.bodies("orders").size();
        assertThat(cut).isGreaterThan(6);
        assertThat(member.check.checkStore()).isEqualTo(cut);

        assertThat(member.repair()).isEqualTo(cut);

        assertThat(member.bodies("orders")).isEqualTo(orders);
        assertThat(member.bodies("young")).isEqualTo(young);
        assertThat(member.bodies("late")).isEqualTo(late);
        assertThat(member.restart().check.checkStore()).isZero();
    }

    @Test
    void theNextStartFinishesAnInterruptedRepair() throws Exception {
        List<String> young = member.send("young", 0, 3);
        member = member.crash();
        member.store.addDispatcher(message -> {
            if (message.getConsumeQueueOffset() == 295) {
                throw new IllegalStateException("killed");
            }
        });
        assertThatIllegalStateException().isThrownBy(member::repair);

        member = member.crashBeforeCheckpoint();
        member.repair();

        assertThat(member.bodies("orders")).isEqualTo(orders);
        assertThat(member.bodies("young")).isEqualTo(young);
    }

    @Test
    void anUncommittedTailLeavesTheQueuesForGood() throws Exception {
        List<String> young = member.send("young", 0, 3);
        member.append("young", 3, "uncommitted");
        member = member.crashBeforeCheckpoint();
        assertThat(member.bodies("young")).contains("uncommitted");

        assertThat(member.repair()).isZero();

        assertThat(member.bodies("young")).isEqualTo(young);
        assertThat(member.restart().bodies("young")).isEqualTo(young);
    }

    @Test
    void aCleanStartChangesAndReportsNothing() throws Exception {
        member.send("again", 0, 5);
        member.store.deleteTopics(Set.of("again"));
        member.send("again", 0, 2);
        member.send("gone", 0, 5);
        member.store.deleteTopics(Set.of("gone"));
        member = member.restart();

        assertThat(member.repair()).isZero();
        assertThat(member.check.checkStore()).isZero();
        assertThat(member.check.damagedTopics()).isEmpty();
        assertThat(member.bodies("gone")).isEmpty();
    }

    @Test
    void aDeletedTopicStaysDeleted() throws Exception {
        member.send("gone", 0, 80);
        member.store.deleteTopics(Set.of("gone"));
        member.log.recordDeletion(Set.of("gone"), member.store.getConfirmOffset());
        member = member.crash();
        assertThat(member.bodies("gone")).isNotEmpty();

        assertThat(member.repair()).isZero();

        assertThat(member.bodies("gone")).isEmpty();
        assertThat(member.check.checkStore()).isZero();
    }

    @Test
    void aDeletionInAnotherLogIsIgnored() throws Exception {
        member.send("gone", 0, 80);
        member.store.deleteTopics(Set.of("gone"));
        member.log.recordDeletion(Set.of("gone"), member.store.getConfirmOffset());
        Path deletions = member.log.file("tidemark.deleted").toPath();
        Files.writeString(
                deletions,
                "orders " + member.store.getConfirmOffset() + " 1\norders 99999999 1\norders 0 1\norders\n"
                        + Files.readString(deletions));
        member = member.crash();
        assertThat(member.bodies("gone")).isNotEmpty();
        member.repair();
        assertThat(member.bodies("orders")).isEqualTo(orders);
        assertThat(member.bodies("gone")).as("the file's last line counts").isEmpty();
    }

    @Test
    void aTopicThatWasCreatedAgainHasOnlyItsNewMessages() throws Exception {
        member.send("again", 0, 5);
        member.store.deleteTopics(Set.of("again"));
        List<String> again = member.send("again", 0, 2);
        member = member.crash();
        member.repair();
        assertThat(member.bodies("again")).isEqualTo(again);
    }

    @Test
    void deletedQueuesAreBuiltFromTheFilesThatHaveNotExpired() throws Exception {
        UtilAll.deleteFile(member.log.file("consumequeue"));
        Files.delete(member.log.file("dledger-n0/data/" + "0".repeat(20)).toPath());
        member = member.restart();
        int remaining = (int) member.check.checkStore();
        assertThat(member.repair()).isZero();
        member.store.getMessageStoreConfig().setRecheckReputOffsetFromCq(true);
        assertThat(member.check.checkStore()).isZero();

        assertThat(member.repair()).isEqualTo(remaining).isBetween(150L, 250L);
        assertThat(member.bodies("orders")).isEqualTo(orders.subList(300 - remaining, 300));
    }

    @Test
    void damageIsFoundBehindAnIntactLastEntry() throws Exception {
        member = member.crash();
        member.send("orders", 300, 2);
        member = member.restart();
        assertThat(member.bodies("orders")).hasSize(300).endsWith("m299");

        member.check.checkStore();

        assertThat(member.check.damagedTopics()).containsExactly("orders");
    }

    @Test
    void damageIsFoundAfterTheMemberHasLed() throws Exception {
        member = member.crash();
        int end = member.bodies("orders").size();
        member.send("orders", end, 100);
        assertThat(member.restart().check.checkStore()).isEqualTo(300 - end);
    }

    @Test
    void aHealthyFollowerOfADamagedLeaderNeedsNoRepair() throws Exception {
        member.store.addDispatcher(member.check::check);
        member.send("orders", 280, 30);
        assertThat(member.check.topicsWithReusedOffsets()).containsExactly("orders");
        assertThat(member.check.damagedTopics()).isEmpty();
    }
}
