package io.tidemark.table.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.BrokerWrite;
import io.tidemark.table.Claim;
import io.tidemark.table.Claimant;
import io.tidemark.table.FrozenOffsets;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.RowSelection;
import io.tidemark.table.StoredNotice;
import io.tidemark.table.command.ClaimModel.Value;
import io.tidemark.table.snapshot.OffsetSnapshotLoader;
import io.tidemark.table.snapshot.OffsetSnapshotWriter;
import io.tidemark.table.snapshot.SnapshotOrigin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random commands, applied through the codec to a table that is reloaded from snapshots, and to a {@link ClaimModel}. */
class ClaimModelTest {

    private static final List<String> ROWS = List.of("t@g", "t@h", "u@g", "u@h");
    private static final int QUEUES = 4;

    @TempDir
    private Path directory;

    private final OffsetTable table = OffsetTable.empty(FormatLevel.CLAIMS);
    private final List<ClaimModel> models = List.of(new ClaimModel(""), new ClaimModel("b"));
    private SplittableRandom random = new SplittableRandom(0);
    private long index;
    private int permitted;
    private int fenced;

    @ParameterizedTest
    @MethodSource("io.tidemark.table.Seeds#seeds")
    void theTableFollowsTheModel(long seed) throws Exception {
        random = new SplittableRandom(seed);
        FrozenOffsets frozen = table.freeze();
        for (index = 1; index <= 2_000; index++) {
            step(models.get(random.nextInt(models.size())));
            models.forEach(model -> compare(model, "seed=" + seed + " index=" + index));
            if (index % 200 == 0) {
                // The writer fails if later commands have changed the frozen view.
                assertThat(reload(frozen).summary()).isEqualTo(frozen.summary());
                OffsetTable loaded = reload(table.freeze());
                assertThat(loaded.summary()).isEqualTo(table.summary());
                assertThat(loaded.heapBytes()).isEqualTo(table.heapBytes());
                table.replaceWith(loaded);
                frozen = table.freeze();
            } else if (random.nextInt(20) == 0) {
                frozen = table.freeze();
            }
        }
        assertThat(permitted).isGreaterThan(200);
        assertThat(fenced).isGreaterThan(100);
    }

    private OffsetTable reload(FrozenOffsets frozen) throws IOException {
        Path file = directory.resolve("consumerOffset.json");
        new OffsetSnapshotWriter().write(frozen, new SnapshotOrigin("cluster", "n1"), file);
        return new OffsetSnapshotLoader().load(file).table();
    }

    private void step(ClaimModel model) throws CommandFormatException {
        String broker = model.broker;
        String row = RowKey.of(broker, ROWS.get(random.nextInt(ROWS.size())));
        PositionKey key = new PositionKey(row, random.nextInt(QUEUES));
        long offset = random.nextInt(20);
        long token = random.nextInt(8) == 0 ? random.nextLong(index) : model.token;
        RowSelection selection = new RowSelection(RowKey.topic(row), RowKey.group(row), broker);
        switch (random.nextInt(15)) {
            case 0 -> {
                Claimant claimant =
                        new Claimant(random.nextInt(4), "\"h\\" + offset, random.nextInt(1, 4), random.nextBoolean());
                ClaimBroker claim = new ClaimBroker(index, broker, token, claimant);
                apply(claim, model.claim(claim, index));
            }
            case 1 -> {
                if (random.nextInt(5) == 0) {
                    model.forget();
                    apply(new ForgetBroker(index, broker), true);
                }
            }
            case 2, 3 -> {
                AdvanceBrokerOffsets advance = new AdvanceBrokerOffsets(
                        index, token, Math.max(0, model.sequence + random.nextInt(-2, 3) / 2), rows(broker));
                apply(advance, model.advance(advance, index));
            }
            case 4 -> {
                model.set(key, new Value(offset, false), index);
                apply(new CommitOffsets.Builder().put(key, offset).build(index));
            }
            case 5 -> {
                model.set(key, new Value(offset, true), index);
                apply(new ResetOffsets(
                        new CommitOffsets.Builder().put(key, offset).build(index)));
            }
            case 6 -> {
                model.release(key);
                apply(new ReleaseOffsets(index, List.of(key)));
            }
            case 7 -> {
                models.forEach(each -> each.delete(RowKey.of(each.broker, RowKey.topicAtGroup(row)), index));
                apply(new DeleteOffsets(
                        index, new RowSelection(selection.topic(), selection.group(), RowSelection.ANY_BROKER)));
            }
            case 8 -> {
                String destination = selection.group().equals("g") ? "h" : "g";
                model.copy(row, RowKey.of(broker, selection.topic(), destination), index);
                apply(new CloneGroup(index, selection, destination));
            }
            case 9 -> {
                StoredNotice notice =
                        new StoredNotice(random.nextBoolean() ? "failed" : "other-log", "\"a\\ " + offset, index);
                boolean informational = random.nextBoolean();
                if (!informational) {
                    model.note(notice);
                }
                apply(new NoteBroker(broker, notice, informational));
            }
            default -> {
                String lineage = random.nextInt(4) == 0 ? "" : "\"log\\ " + index;
                long sequence = Math.max(0, model.sequence + random.nextInt(-1, 6));
                long mark = random.nextBoolean() ? index : BrokerWrite.NO_MARK;
                BrokerWrite write = new BrokerWrite(
                        token,
                        sequence,
                        recentRevision(),
                        offset,
                        mark,
                        random.nextInt(3),
                        rows(broker),
                        lineage,
                        random.nextBoolean());
                apply(new WriteBrokerOffsets(index, write), model.write(write, index, index));
            }
        }
    }

    private long recentRevision() {
        return Math.max(0, index - random.nextInt(-2, 40));
    }

    private BrokerRows rows(String broker) {
        BrokerRows.Builder rows = new BrokerRows.Builder(broker);
        for (String row : ROWS) {
            if (random.nextBoolean()) {
                rows.row(row, random.nextInt(3) == 0);
                for (int queueId = 0; queueId < QUEUES; queueId++) {
                    if (random.nextInt(3) == 0) {
                        rows.put(queueId, random.nextInt(20));
                    }
                }
            }
        }
        return rows.build();
    }

    private void apply(BrokerCommand command, boolean expectedPermitted) throws CommandFormatException {
        assertThat(table.<Boolean>read(view -> command.rejection(view) == null))
                .as("index=%d %s", index, command)
                .isEqualTo(expectedPermitted);
        if (expectedPermitted) {
            permitted++;
        } else {
            fenced++;
        }
        apply(command);
    }

    private void apply(Command command) throws CommandFormatException {
        table.apply(index, 1, index, CommandCodec.decode(CommandCodec.encode(command))::applyTo);
    }

    private void compare(ClaimModel model, String where) {
        Optional<Claim> claim = table.read(view -> Optional.ofNullable(view.claim(model.broker)));
        assertThat(claim).as(where).isEqualTo(model.claim());
        long since = recentRevision();
        assertThat(content(table.read(view -> view.changes(model.broker, since).rows())))
                .as(where)
                .isEqualTo(model.changes(since));
        for (String name : ROWS) {
            String row = RowKey.of(model.broker, name);
            assertThat(content(table.read(view -> view.row(row))).getOrDefault(row + " replace", Map.of()))
                    .as(where)
                    .isEqualTo(model.row(row));
        }
    }

    private static Map<String, Map<Integer, Value>> content(BrokerRows rows) {
        Map<String, Map<Integer, Value>> content = new TreeMap<>();
        for (int r = 0; r < rows.rows(); r++) {
            Map<Integer, Value> row = new TreeMap<>();
            for (int at = rows.start(r); at < rows.end(r); at++) {
                row.put(rows.queueId(at), new Value(rows.offset(at), rows.held(at)));
            }
            content.put(rows.key(r) + (rows.replaces(r) ? " replace" : ""), row);
        }
        return content;
    }
}
