package io.tidemark.table.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.table.OffsetTable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.body.ConsumerOffsetSerializeWrapper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** RocketMQ 5.5.0's own classes read what is written here, and the other way round. */
class RocketMqReadsSnapshotTest {

    private final OffsetSnapshotWriter writer = new OffsetSnapshotWriter();

    @TempDir
    Path directory;

    @Test
    void aBrokerLoadsTheFile() throws IOException {
        OffsetTable table = randomTable();
        writer.write(table.freeze(), Tables.ORIGIN, directory.resolve("consumerOffset.json"));
        assertLoadedByBroker(table);
    }

    @Test
    void aBrokerLoadsAFileWithClaims() throws IOException {
        OffsetTable table = Tables.withClaims();
        writer.write(table.freeze(), Tables.ORIGIN, directory.resolve("consumerOffset.json"));
        assertLoadedByBroker(table);
    }

    @Test
    void aBrokerLoadsAFileWithMovedTimesBookmarksAndGroupClaims() throws IOException {
        OffsetTable table = Tables.withBookmarks();
        writer.write(table.freeze(), Tables.ORIGIN, directory.resolve("consumerOffset.json"));
        assertLoadedByBroker(table);
    }

    @Test
    void aBrokerLoadsTheBackupWhenTheFileIsMissing() throws IOException {
        OffsetTable table = randomTable();
        writer.write(table.freeze(), Tables.ORIGIN, directory.resolve("consumerOffset.json.bak"));
        assertLoadedByBroker(table);
    }

    @Test
    void aSlaveDecodesTheOffsetTable() throws IOException {
        OffsetTable table = Tables.table(Tables.SMALL);
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        writer.writeOffsetTable(table.freeze(), body, Long.MAX_VALUE);

        ConsumerOffsetSerializeWrapper decoded =
                RemotingSerializable.decode(body.toByteArray(), ConsumerOffsetSerializeWrapper.class);
        assertThat(decoded.getOffsetTable()).isEqualTo(Tables.defaultContent(table.freeze()));
        assertThat(decoded.getDataVersion().getCounter().get())
                .isEqualTo(table.summary().commands());
        assertThat(decoded.getDataVersion().getTimestamp())
                .isEqualTo(table.summary().timeMillis());
    }

    @Test
    void writingStopsAtTheOffsetTableSizeLimit() throws IOException {
        OffsetTable table = Tables.table(Tables.SMALL);
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        writer.writeOffsetTable(table.freeze(), body, Long.MAX_VALUE);
        int bytes = body.size();

        body.reset();
        writer.writeOffsetTable(table.freeze(), body, bytes);
        assertThat(body.size()).isEqualTo(bytes);

        body.reset();
        assertThatThrownBy(() -> writer.writeOffsetTable(table.freeze(), body, bytes - 1))
                .isInstanceOf(OffsetTableTooLargeException.class)
                .hasMessageContainingAll("bytesMax=" + (bytes - 1), "positions=7");
        assertThat(body.size()).isLessThan(bytes);
    }

    @Test
    void loadsAFileThatABrokerPersisted() throws IOException {
        ConsumerOffsetManager broker = broker();
        OffsetTable table = randomTable();
        Tables.defaultContent(table.freeze())
                .forEach((row, queues) -> broker.getOffsetTable().put(row, new ConcurrentHashMap<>(queues)));
        broker.persist();

        RocketMqOffsets loaded = new RocketMqOffsetLoader().load(directory.resolve("consumerOffset.json"));
        assertThat(Tables.content(loaded.table().freeze())).isEqualTo(Tables.defaultContent(table.freeze()));
        assertThat(loaded.rejected().count()).isZero();
    }

    @Test
    void aBrokerLoadsAMergedFileWithAllItsOtherOffsets() throws IOException {
        ConsumerOffsetManager before = broker();
        Map<String, Map<Integer, Long>> others = Map.of(
                "orders@stayed", Map.of(0, 150L),
                "orders@cache@broadcast", Map.of(0, 118L),
                "odd name@stayed", Map.of(70_000, -1L));
        others.forEach((row, queues) -> before.getOffsetTable().put(row, new ConcurrentHashMap<>(queues)));
        before.getOffsetTable().put("orders@moved", new ConcurrentHashMap<>(Map.of(0, 100L, 1, 5L)));
        before.commitPullOffset("client", "stayed", "orders", 0, 160);
        before.persist();
        Path file = directory.resolve("consumerOffset.json");
        OffsetTable.Builder ours = new OffsetTable.Builder();
        ours.put("orders@moved", 0, 200);
        ours.put("orders@moved", 2, 7);
        ours.put("refunds@moved", 0, 9);

        ByteArrayOutputStream merged = new ByteArrayOutputStream();
        new RocketMqOffsetMerger(ours.build(1, 1, 5_000, 1).freeze(), RocketMqOffsetMerger.Precedence.TIDEMARK)
                .merge(file, merged);
        Files.write(file, merged.toByteArray());

        ConsumerOffsetManager after = broker();
        assertThat(after.load()).isTrue();
        Map<String, Map<Integer, Long>> expected = new HashMap<>(others);
        expected.put("orders@moved", Map.of(0, 200L, 1, 5L, 2, 7L));
        expected.put("refunds@moved", Map.of(0, 9L));
        assertThat(after.getOffsetTable()).isEqualTo(expected);
        assertThat(after.getDataVersion().getCounter().get()).isEqualTo(5_000);
    }

    private void assertLoadedByBroker(OffsetTable table) {
        ConsumerOffsetManager broker = broker();
        assertThat(broker.load()).isTrue();
        assertThat(broker.getOffsetTable()).isNotEmpty().isEqualTo(Tables.defaultContent(table.freeze()));
        assertThat(broker.getDataVersion().getCounter().get())
                .isEqualTo(table.summary().commands());
        assertThat(broker.getDataVersion().getTimestamp())
                .isEqualTo(table.summary().timeMillis());
        assertThat(broker.getDataVersion().getStateVersion()).isZero();
    }

    private ConsumerOffsetManager broker() {
        return new ConsumerOffsetManager() {
            @Override
            public String configFilePath() {
                return directory.resolve("consumerOffset.json").toString();
            }
        };
    }

    private static OffsetTable randomTable() {
        return Tables.table(Tables.random(new SplittableRandom(20_260_101)));
    }
}
