package io.tidemark.history.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.history.AsOf;
import io.tidemark.history.HistoryPage;
import io.tidemark.history.HistoryRange;
import io.tidemark.history.HistorySample;
import io.tidemark.history.HistorySettings;
import io.tidemark.history.HistoryStatus;
import io.tidemark.history.KnownOffset;
import io.tidemark.history.RecordedEvent;
import io.tidemark.raft.AppliedEntries;
import io.tidemark.raft.EntryChanges;
import io.tidemark.raft.identity.BootstrapRecord;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.command.CommitOffsets;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rocksdb.Env;
import org.rocksdb.Priority;

/** Gaps, failures of the store, its limits, and imports. */
@Tag("slow")
class HistoryRecoveryTest extends HistoryFixture {

    /** Appends a reset from 100 to 5 in the second minute, between samples of both values. */
    private long appendReset() {
        commit(0, 0, 100);
        commit(MINUTE, 1, 1);
        long reset = reset(MINUTE + SECOND, 0, 5);
        commit(3 * MINUTE, 0, 6);
        commit(4 * MINUTE, 0, 7);
        return reset;
    }

    @Test
    void aSnapshotAndAPublishedFileWaitUntilTheirEventsAreStored() throws Exception {
        commit(0, 0, 100);
        SimulatedNode node = replay(node());
        node.awaitRecording();
        AppliedEntries recorder = node.history().recorder();
        CompletableFuture<Boolean> resumed = new CompletableFuture<>();
        CompletableFuture<Boolean> durable = new CompletableFuture<>();
        CompletableFuture<?> saving;
        try {
            // Blocks the writer, as a slow disk or a large sample does.
            recorder.fileSaved(node.summary(), resumed::join);
            long reset = reset(SECOND, 0, 5);
            node.catchUp(log);
            recorder.fileSaved(node.summary(), () -> durable.complete(true));
            saving = recorder.snapshotSaving(reset);
            await().during(200, TimeUnit.MILLISECONDS).until(() -> !saving.isDone() && !durable.isDone());
        } finally {
            resumed.complete(true);
        }

        CompletableFuture.allOf(saving, durable).get(30, TimeUnit.SECONDS);
    }

    @Test
    void aGapHidesOlderValuesUntilAnotherNodeFillsIt() {
        long reset = appendReset();
        SimulatedNode peer = replay(node());
        SimulatedNode node = node().start(List.of());
        node.catchUp(log.subList(0, 2));
        node.install(log);

        HistoryPage<KnownOffset> inGap = node.asOf(GROUP, AsOf.time(START + 2 * MINUTE));
        assertThat(inGap.complete()).isFalse();
        assertThat(offsets(inGap)).isEqualTo(Map.of(1, 1L));
        assertThat(node.events(ALL).complete()).isFalse();
        assertThat(node.operation(reset).complete()).isFalse();
        assertThat(node.history().status().gaps()).isEqualTo(1);

        node.reachable = List.of(peer);
        awaitSame(node, peer);
        assertThat(offsets(node, 2 * MINUTE)).isEqualTo(Map.of(0, 5L, 1, 1L));
    }

    private static void awaitSame(SimulatedNode node, SimulatedNode peer) {
        SimulatedNode.awaitThat(() -> node.events(ALL).equals(peer.events(ALL)));
        assertThat(node.events(ALL).complete()).isTrue();
        assertThat(node.samples(ALL)).isEqualTo(peer.samples(ALL));
    }

    @Test
    void replayingTheLogAfterARestartChangesNothing() {
        appendReset();
        SimulatedNode node = replay(node());
        HistoryPage<RecordedEvent> events = node.events(ALL);
        HistoryPage<HistorySample> samples = node.samples(ALL);

        node.close();
        node.start(log.subList(0, 1)).catchUp(log);

        assertThat(node.events(ALL)).isEqualTo(events);
        assertThat(node.samples(ALL)).isEqualTo(samples);
    }

    @Test
    void anOperationNextToAGapIsIncomplete() {
        commit(0, 0, 1);
        long first = reset(1, author(ChangeKind.IMPORT, 9), Map.of(queue(0), 2L));
        commit(2, 5, 1);
        reset(3, author(ChangeKind.IMPORT, 9), Map.of(queue(1), 2L));
        SimulatedNode node = node().start(List.of());
        node.catchUp(log.subList(0, 3));
        node.install(log);

        assertThat(revisions(node.operation(first))).containsExactly(first);
        assertThat(node.operation(first).complete()).isFalse();
    }

    @Test
    void anEntryWithTooManyChangesIsAGapForAsOfReads() {
        commit(0, 0, 100);
        commit(MINUTE, 1, 1);
        SimulatedNode node = replay(node());
        EntryChanges full = new EntryChanges();
        for (int i = 0; i < EntryChanges.POSITIONS_MAX; i++) {
            full.add("t@other" + (i >> 16), i & 0xFFFF, 1, 0);
        }
        long reset = reset(MINUTE + SECOND, 0, 5);
        node.apply(log.get(2), full);
        commit(MINUTE + 20 * SECOND, 0, 6);
        node.catchUp(log);

        assertThat(offsets(node, MINUTE + 10 * SECOND)).containsEntry(0, 5L);
        HistoryPage<RecordedEvent> page = node.result((history, listener) -> history.operation(reset, "", 1, listener));
        assertThat(page.complete()).isFalse();
        assertThat(page.items().get(0).truncated()).isTrue();
    }

    @Test
    void aCorruptSampleIsReportedAndRebuilt() throws IOException {
        assertRebuiltAfterCorrupting(name -> name.endsWith(".sst"));
    }

    @Test
    void aStoreThatCannotBeOpenedIsReportedAndRebuilt() throws IOException {
        assertRebuiltAfterCorrupting(name -> name.startsWith("MANIFEST"));
    }

    @Test
    void aStoreThatLacksAFileIsReportedAndRebuilt() throws IOException {
        assertRebuiltAfter(name -> name.startsWith("MANIFEST"), Files::delete);
    }

    private void assertRebuiltAfterCorrupting(Predicate<String> chosen) throws IOException {
        assertRebuiltAfter(chosen, file -> {
            byte[] bytes = Files.readAllBytes(file);
            bytes[20] ^= 1;
            Files.write(file, bytes);
        });
    }

    private void assertRebuiltAfter(Predicate<String> chosen, ThrowingConsumer<Path> fault) throws IOException {
        appendReset();
        SimulatedNode peer = replay(node());
        SimulatedNode node = replay(node());
        node.awaitRecording();
        node.close();
        try (Stream<Path> files = Files.list(node.root.resolve("history"))) {
            for (Path file : files.filter(path -> chosen.test(path.getFileName().toString()))
                    .toList()) {
                fault.accept(file);
            }
        }
        node.reachable = List.of(peer);
        node.start(log);

        HistoryPage<HistorySample> unused = node.samples(ALL);

        assertThat(node.troubles.lines()).singleElement().asString().contains("was corrupt");
        awaitSame(node, peer);
    }

    @Test
    void aFullDiskPausesTheHistoryUntilThereIsSpace() {
        commit(0, 2, 1);
        SimulatedNode node = replay(node());
        node.awaitRecording();
        node.spareBytes = () -> -1;
        SimulatedNode.awaitThat(() -> !node.troubles.lines().isEmpty());
        appendReset();
        node.catchUp(log);

        assertThat(node.troubles.lines()).singleElement().asString().contains("nearly full");
        assertThat(node.history().status().state()).isEqualTo(HistoryStatus.State.UNAVAILABLE);

        SimulatedNode peer = replay(node());
        node.reachable = List.of(peer);
        node.spareBytes = () -> 1L << 40;
        awaitSame(node, peer);
        SimulatedNode.awaitThat(() -> node.troubles.lines().isEmpty());
    }

    @Test
    void aDirectoryThatCannotBeCreatedIsReported() throws IOException {
        appendReset();
        SimulatedNode node = node();
        Files.createFile(Files.createDirectories(node.root).resolve("history"));

        replay(node);

        SimulatedNode.awaitThat(() -> node.troubles.lines().toString().contains("cannot be used"));
        assertThat(node.index()).isEqualTo(log.size());
    }

    @Test
    void aWriterThatHangsDelaysNoEntry() {
        commit(0, 0, 1_000_000);
        SimulatedNode node = replay(node());
        node.awaitRecording();
        CompletableFuture<Boolean> hanging = new CompletableFuture<>();
        CompletableFuture<Long> disk = new CompletableFuture<>();
        node.spareBytes = () -> {
            hanging.complete(true);
            return disk.join();
        };
        assertThat(hanging.join()).isTrue();

        for (int i = 1; i <= 40_000; i++) {
            commit(i, 0, 1_000_000 - i);
            node.apply(log.get(i));
        }
        disk.complete(1L << 40);

        SimulatedNode.awaitThat(() -> node.history().status().gaps() == 1);
        HistoryPage<KnownOffset> lost = node.asOf(GROUP, AsOf.time(START + 39_000));
        assertThat(lost.complete()).isFalse();
        assertThat(lost.items()).isEmpty();
        assertThat(offsets(node, 20_000)).isEqualTo(Map.of(0, 980_000L));
    }

    /** Appends a commit of many positions with random offsets, which take about 50 kB in a sample. */
    private void commitMany(long after, Random random, long base) {
        CommitOffsets.Builder positions = new CommitOffsets.Builder();
        for (int queueId = 0; queueId < 10_000; queueId++) {
            positions.put(queue(queueId), (base << 32) + random.nextInt(Integer.MAX_VALUE));
        }
        append(positions.build(START + after));
    }

    @Test
    void theSizeLimitDeletesTheOldestSamplesAndIsReported() {
        Random random = new Random(1);
        for (int hour = 0; hour <= 30; hour++) {
            commitMany(hour * HOUR, random, hour);
        }
        SimulatedNode peer = replay(node());
        SimulatedNode node = limited(peer);

        assertThat(node.events(ALL).knownSinceMillis()).isBetween(START + 12 * HOUR, START + 24 * HOUR);
        AsOf recent = AsOf.time(START + 25 * HOUR);
        assertThat(node.asOf(GROUP, recent).items())
                .hasSize(10_000)
                .isEqualTo(peer.asOf(GROUP, recent).items());
    }

    @Test
    void theSizeLimitDeletesTheOldestEvents() {
        Random random = new Random(1);
        for (int second = 0; second < 20; second++) {
            commitMany(second * SECOND, random, 100 - second);
        }
        SimulatedNode node = limited(replay(node()));

        assertThat(revisions(node.events(ALL))).contains(20L).doesNotContain(2L);
        assertThat(node.events(new HistoryRange(GROUP, "", START, Long.MAX_VALUE))
                        .complete())
                .isFalse();
    }

    /** Replays the log on a node with a limit of 1 MB, which must not copy the deleted history from its peer. */
    private SimulatedNode limited(SimulatedNode peer) {
        SimulatedNode node = node();
        node.settings = new HistorySettings(Duration.ofDays(7), 1_000_000);
        node.reachable = List.of(peer);
        replay(node).awaitRecording();
        SimulatedNode.awaitThat(() -> node.troubles.lines().toString().contains("historyBytesMax=1000000")
                && node.history().status().bytes() <= 1_000_000);
        return node;
    }

    /** Starts a new cluster from a backup of the log, with a file to import. */
    private SimulatedNode restore(SimulatedNode node, String origin, byte[] export) throws IOException {
        Files.write(Files.createDirectories(node.root).resolve("history.import"), export);
        return bootstrap(node, "restore", origin);
    }

    private SimulatedNode bootstrap(SimulatedNode node, String command, String origin) {
        node.clusterId = "successor";
        node.bootstrap =
                Optional.of(new BootstrapRecord(Instant.EPOCH, "", command, log.size(), "successor", origin, ""));
        node.start(log).awaitRecording();
        return node;
    }

    @Test
    void aRestoredClusterImportsTheHistoryUpToItsBackup() throws IOException {
        long kept = appendReset();
        Random random = new Random(1);
        for (int hour = 1; hour <= 30; hour++) {
            commitMany(hour * HOUR, random, hour);
        }
        int backup = log.size();
        reset(31 * HOUR, 0, 1);
        SimulatedNode node = replay(node());
        HistoryPage<KnownOffset> before = node.asOf(GROUP, AsOf.time(START + 20 * HOUR));
        byte[] export = node.export();
        assertThat(export.length).isGreaterThan(Parts.RECORD_BYTES);
        node.close();
        log.subList(backup, log.size()).clear();

        restore(node, "cluster", export);
        commit(32 * HOUR, 0, Long.MAX_VALUE);
        node.catchUp(log);

        assertThat(revisions(node.events(ALL))).containsExactly(kept);
        assertThat(node.events(new HistoryRange(GROUP, "", 1, Long.MAX_VALUE)).complete())
                .isTrue();
        assertThat(node.asOf(GROUP, AsOf.time(START + 20 * HOUR))).isEqualTo(before);
        SimulatedNode.awaitThat(() -> !Files.exists(node.root.resolve("history.import")));
        assertThat(node.troubles.lines()).isEmpty();
    }

    @Test
    void aRecoveredNodeKeepsItsHistoryAndARestoredNodeDoesNot() {
        long reset = appendReset();
        SimulatedNode recovered = replay(node());
        SimulatedNode restored = replay(node());
        recovered.close();
        restored.close();

        assertThat(revisions(bootstrap(recovered, "recover", "cluster").events(ALL)))
                .containsExactly(reset);
        assertThat(bootstrap(restored, "restore", "cluster").events(ALL).items())
                .isEmpty();
    }

    @Test
    void aRecoveredNodeDeletesAHistoryThatIsAheadOfItsLog() {
        commit(0, 0, 100);
        reset(SECOND, 0, 900);
        SimulatedNode node = replay(node());
        node.close();
        log.remove(1);

        bootstrap(node, "recover", "cluster");
        commit(2 * SECOND, 0, 101);
        commit(10 * SECOND, 0, 102);
        node.catchUp(log);

        assertThat(node.events(ALL).items()).isEmpty();
        assertThat(offsets(node, 5 * SECOND)).isEqualTo(Map.of(0, 100L));
    }

    @Test
    void theHistoryOfAReplacedClusterThatIsNotTheBackupsIsNotImported() throws IOException {
        appendReset();

        assertNotImported("other,cluster", replay(node()).export(), "it is the history of cluster cluster");
    }

    @Test
    void aHistoryThatBeganLaterThanTheLogIsCompleteFromItsStart() {
        commit(0, 0, 100);
        SimulatedNode peer = node().start(log);
        SimulatedNode node = node();
        node.reachable = List.of(peer);
        node.start(log);
        long reset = reset(MINUTE, 0, 5);
        peer.catchUp(log);
        node.catchUp(log);
        node.awaitRecording();

        assertThat(revisions(node.events(ALL))).containsExactly(reset);
        assertThat(node.events(ALL).complete()).isTrue();
        assertThat(node.events(new HistoryRange(GROUP, "", START - 1, Long.MAX_VALUE))
                        .complete())
                .isFalse();
    }

    @Test
    void theHistoryLeavesBackgroundThreadsForTheRaftLog() throws Exception {
        new HistoryDatabase(directory).close();

        assertThat(Env.getDefault().getBackgroundThreads(Priority.HIGH)).isGreaterThan(1);
        assertThat(Env.getDefault().getBackgroundThreads(Priority.LOW)).isGreaterThan(1);
    }

    @Test
    void onlyOneCopyOfATableThatFillsTheHeapMayWait() {
        assertThat(HistoryRecorder.mayQueueTable(0, 2L << 30, 4L << 30)).isTrue();
        assertThat(HistoryRecorder.mayQueueTable(16 << 20, 2L << 30, 4L << 30)).isFalse();
        assertThat(HistoryRecorder.mayQueueTable(16 << 20, 1L << 30, 4L << 30)).isTrue();
    }

    @Test
    void anUnusableImportFileIsReportedAndKept() throws IOException {
        appendReset();
        byte[] export = replay(node()).export();
        byte[] flipped = export.clone();
        flipped[30] ^= 1;

        assertNotImported("unrelated", export, "it is the history of cluster cluster");
        assertNotImported("cluster", flipped, "wrong checksum");
        assertNotImported("cluster", Arrays.copyOf(export, export.length - 1), "truncated");
        assertNotImported("cluster", new byte[0], "truncated");
        assertNotImported("cluster", "{\"offsetTable\":{}}".getBytes(StandardCharsets.UTF_8), "not a history export");
    }

    @Test
    void aFileWithASecondExportIsReportedAndKept() throws IOException {
        long reset = appendReset();
        byte[] export = replay(node()).export();

        SimulatedNode node = restore(
                node(), "cluster", new ByteWriter().raw(export).raw(export).take());

        SimulatedNode.awaitThat(() -> node.troubles.lines().toString().contains("more data follows"));
        assertThat(revisions(node.events(ALL))).containsExactly(reset);
        assertThat(node.root.resolve("history.import")).exists();
    }

    @Test
    void anExportWithAMissingPartIsNotImported() throws IOException {
        Random random = new Random(1);
        for (int second = 0; second < 25; second++) {
            commitMany(second * SECOND, random, 100 - second);
        }
        ByteArrayInputStream parts = new ByteArrayInputStream(replay(node()).export());
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        for (int part = 0; parts.available() > 0; part++) {
            byte[] records = Parts.unpack(parts);
            if (part != 1) {
                file.writeBytes(Parts.pack(records));
            }
        }

        assertNotImported("cluster", file.toByteArray(), "it has part 2 where part 1 belongs");
    }

    private void assertNotImported(String origin, byte[] file, String cause) throws IOException {
        SimulatedNode node = restore(node(), origin, file);

        assertThat(node.troubles.lines()).singleElement().asString().contains("history.import", cause);
        assertThat(node.events(ALL).items()).isEmpty();
        assertThat(node.root.resolve("history.import")).exists();
    }
}
