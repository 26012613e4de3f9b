package io.tidemark.broker.host.dledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Set;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.common.sysflag.MessageSysFlag;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test begins with 300 orders, which nearly fill three log files. */
class DledgerQueuesTest {
    private final DledgerReplica first;
    private DledgerReplica replica;
    private final List<String> orders;

    DledgerQueuesTest(@TempDir Path directory) throws Exception {
        first = new DledgerReplica(directory);
        replica = first;
        orders = replica.send("orders", 0, 300);
    }

    @AfterEach
    void close() throws Exception {
        first.close();
    }

    @Test
    void theRepairIndexesWhatTheRecoveryHasCut() throws Exception {
        List<String> young = replica.send("young", 0, 3);
        List<String> late = replica.send("late", 50, 3);
        replica = replica.crash();
        int cut = 306 - replica.bodies("orders").size();
        assertThat(cut).isGreaterThan(6);
        assertThat(replica.check.checkStore()).isEqualTo(cut);

        assertThat(replica.repair()).isEqualTo(cut);

        assertThat(replica.bodies("orders")).isEqualTo(orders);
        assertThat(replica.bodies("young")).isEqualTo(young);
        assertThat(replica.bodies("late")).isEqualTo(late);
        assertThat(replica.restart().check.checkStore()).isZero();
    }

    @Test
    void theNextStartFinishesAnInterruptedRepair() throws Exception {
        List<String> young = replica.send("young", 0, 3);
        replica = replica.crash();
        replica.store.addDispatcher(message -> {
            if (message.getConsumeQueueOffset() == 295) {
                throw new IllegalStateException("killed");
            }
        });
        assertThatIllegalStateException().isThrownBy(replica::repair);

        replica = replica.crashBeforeCheckpoint();
        replica.repair();

        assertThat(replica.bodies("orders")).isEqualTo(orders);
        assertThat(replica.bodies("young")).isEqualTo(young);
    }

    @Test
    void anUncommittedTailLeavesTheQueuesForGood() throws Exception {
        List<String> young = replica.send("young", 0, 3);
        replica.append("young", 3, "uncommitted");
        replica = replica.crashBeforeCheckpoint();
        assertThat(replica.bodies("young")).contains("uncommitted");

        assertThat(replica.repair()).isZero();

        assertThat(replica.bodies("young")).isEqualTo(young);
        assertThat(replica.restart().bodies("young")).isEqualTo(young);
    }

    @Test
    void aCleanStartChangesAndReportsNothing() throws Exception {
        replica.send("again", 0, 5);
        replica.store.deleteTopics(Set.of("again"));
        replica.send("again", 0, 2);
        replica.send("gone", 0, 5);
        replica.store.deleteTopics(Set.of("gone"));
        replica = replica.restart();

        assertThat(replica.repair()).isZero();
        assertThat(replica.check.checkStore()).isZero();
        assertThat(replica.check.damagedTopics()).isEmpty();
        assertThat(replica.bodies("gone")).isEmpty();
    }

    @Test
    void aDeletedTopicStaysDeleted() throws Exception {
        replica.send("gone", 0, 80);
        replica.store.deleteTopics(Set.of("gone"));
        replica.log.recordDeletion(Set.of("gone"), replica.store.getConfirmOffset());
        replica = replica.crash();
        assertThat(replica.bodies("gone")).isNotEmpty();

        assertThat(replica.repair()).isZero();

        assertThat(replica.bodies("gone")).isEmpty();
        assertThat(replica.check.checkStore()).isZero();
    }

    @Test
    void aDeletionInAnotherLogIsIgnored() throws Exception {
        replica.send("gone", 0, 80);
        replica.store.deleteTopics(Set.of("gone"));
        replica.log.recordDeletion(Set.of("gone"), replica.store.getConfirmOffset());
        Path deletions = replica.log.file("tidemark.deleted").toPath();
        Files.writeString(
                deletions,
                "orders " + replica.store.getConfirmOffset() + " 1\norders 99999999 1\norders 0 1\norders\n"
                        + Files.readString(deletions));
        replica = replica.crash();
        assertThat(replica.bodies("gone")).isNotEmpty();
        replica.repair();
        assertThat(replica.bodies("orders")).isEqualTo(orders);
        assertThat(replica.bodies("gone")).as("the file's last line counts").isEmpty();
    }

    @Test
    void aTopicThatWasCreatedAgainHasOnlyItsNewMessages() throws Exception {
        replica.send("again", 0, 5);
        replica.store.deleteTopics(Set.of("again"));
        List<String> again = replica.send("again", 0, 2);
        replica = replica.crash();
        replica.repair();
        assertThat(replica.bodies("again")).isEqualTo(again);
    }

    @Test
    void deletedQueuesAreBuiltFromTheFilesThatHaveNotExpired() throws Exception {
        UtilAll.deleteFile(replica.log.file("consumequeue"));
        Files.delete(replica.log.file("dledger-n0/data/" + "0".repeat(20)).toPath());
        replica = replica.restart();
        int remaining = (int) replica.check.checkStore();
        assertThat(replica.repair()).isZero();
        replica.store.getMessageStoreConfig().setRecheckReputOffsetFromCq(true);
        assertThat(replica.check.checkStore()).isZero();

        assertThat(replica.repair()).isEqualTo(remaining).isBetween(150L, 250L);
        assertThat(replica.bodies("orders")).isEqualTo(orders.subList(300 - remaining, 300));
    }

    @Test
    void aRebuildRescuesADeletedTopicUnlessItHasNewMessages() throws Exception {
        replica.send("again", 0, 5);
        replica.store.deleteTopics(Set.of("orders", "again"));
        replica.log.recordDeletion(Set.of("orders", "again"), replica.store.getConfirmOffset());
        List<String> again = replica.send("again", 0, 2);
        UtilAll.deleteFile(replica.log.file("consumequeue"));
        replica = replica.restart();
        replica.store.getMessageStoreConfig().setRecheckReputOffsetFromCq(true);

        replica.repair();
        replica = replica.crash();
        replica.repair();

        assertThat(replica.bodies("orders")).isEqualTo(orders);
        assertThat(replica.bodies("again")).isEqualTo(again);
    }

    @Test
    void onlyACleanStopOfAnIntactReplicaSparesTheNextStartItsScan() throws Exception {
        replica.log.recordCheck(true);
        assertThat(reopened().wasIntact).isTrue();

        replica.log.recordCheck(false);
        assertThat(reopened().wasIntact).isFalse();

        replica.log.recordCheck(true);
        Path abort = Files.createFile(replica.log.file("abort").toPath());
        assertThat(reopened().wasIntact).isFalse();

        Files.delete(abort);
        Files.setLastModifiedTime(replica.log.file("lock").toPath(), FileTime.fromMillis(1_000));
        assertThat(reopened().wasIntact).as("after a start without the jar").isFalse();
    }

    @Test
    void olderQueuesThatWerePutBackAfterACleanStopAreDamaged(@TempDir Path backup) throws Exception {
        Path queue = queueFile("young", 0);
        replica.send("young", 0, 3);
        Path older = Files.copy(queue, backup.resolve("queue"));
        replica.send("young", 3, 5);
        replica.log.recordCheck(true);
        Files.move(older, queue, StandardCopyOption.REPLACE_EXISTING);

        replica = replica.restart();

        assertThat(replica.log.wasIntact).isTrue();
        assertThat(replica.check.checkStore()).isEqualTo(5);
        assertThat(replica.check.damagedTopics()).containsExactly("young");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2_000, 4_000})
    void aQueueFileThatWasDeletedAfterACleanStopIsFound(int name) throws Exception {
        replica.send("young", 0, 3);
        replica.log.recordCheck(true);
        Files.delete(queueFile("orders", name));

        replica = replica.restart();

        assertThat(replica.check.checkStore()).isEqualTo(100);
        assertThat(replica.check.damagedTopics()).containsExactly("orders");
    }

    @Test
    void aGapBetweenQueueFilesIsFoundWithoutAScan() throws Exception {
        Files.delete(queueFile("orders", 2_000));
        replica = replica.restart();
        replica.log.recordCheck(true);
        replica = replica.restart();

        assertThat(replica.check.checkStore()).as("messages that a scan found").isZero();
        assertThat(replica.check.damagedTopics()).containsExactly("orders");
    }

    @Test
    void queuesThatHaveGrownStayIntact() throws Exception {
        replica.log.recordCheck(true);
        replica.send("young", 0, 3);
        replica.log.recordCheck(true);

        assertThat(replica.restart().log.wasIntact).isTrue();
    }

    private Path queueFile(String topic, int name) {
        return replica.log
                .file("consumequeue/%s/0/%020d".formatted(topic, name))
                .toPath();
    }

    @Test
    void queuesInRocksDbNeverCountAsIntactBecauseTheirNewMessagesAreNotChecked() {
        replica.log.recordCheck(true);

        replica.store.getMessageStoreConfig().setStoreType("defaultRocksDB");

        assertThat(reopened().wasIntact).isFalse();
    }

    private DledgerStore reopened() {
        return new DledgerStore(replica.store, Assertions::fail);
    }

    @Test
    void aMessageWithThePreparedFlagIsNeitherMissingNorTheStartOfANewTopic() throws Exception {
        replica.store.addDispatcher(replica.check::check);
        replica.send("retries", 0, 3);
        replica.flags = MessageSysFlag.TRANSACTION_PREPARED_TYPE;
        replica.send("retries", 0, 1);
        replica.flags = 0;
        replica.send("retries", 3, 3);
        assertThat(replica.check.topicsWithReusedOffsets()).isEmpty();

        replica = replica.crash();
        replica.repair();

        assertThat(replica.bodies("retries")).hasSize(6);
        assertThat(replica.check.checkStore()).isZero();
    }

    @Test
    void aTopicThatWasCreatedAgainOnlyOnTheLeaderIsNoDamage() throws Exception {
        replica.store.addDispatcher(replica.check::check);
        replica.storeMillis = System.currentTimeMillis();
        replica.send("again", 0, 30);

        replica.send("again", 0, 50);

        assertThat(replica.check.damagedTopics()).isEmpty();
        assertThat(replica.check.topicsWithReusedOffsets()).containsExactly("again");
        assertThat(replica.check.hasJustDroppedRetry()).isFalse();

        replica.send("%RETRY%billing", 0, 3);
        replica.send("%RETRY%billing", 0, 2);
        assertThat(replica.check.hasJustDroppedRetry()).isTrue();
    }

    @Test
    void damageIsFoundBehindAnIntactLastEntry() throws Exception {
        replica = replica.crash();
        replica.send("orders", 300, 2);
        replica = replica.restart();
        assertThat(replica.bodies("orders")).hasSize(300).endsWith("m299");

        replica.check.checkStore();

        assertThat(replica.check.damagedTopics()).containsExactly("orders");
    }

    @Test
    void damageIsFoundAfterTheMemberHasLed() throws Exception {
        replica = replica.crash();
        int end = replica.bodies("orders").size();
        replica.send("orders", end, 100);
        assertThat(replica.restart().check.checkStore()).isEqualTo(300 - end);
    }

    @Test
    void aHealthyFollowerOfADamagedLeaderNeedsNoRepair() throws Exception {
        replica.store.addDispatcher(replica.check::check);
        replica.send("orders", 280, 30);
        assertThat(replica.check.topicsWithReusedOffsets()).containsExactly("orders");
        assertThat(replica.check.damagedTopics()).isEmpty();
    }
}
