package io.tidemark.table.command;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.fuzz.AllocationBound;
import io.tidemark.fuzz.Checksums;
import io.tidemark.fuzz.GoldenFiles;
import io.tidemark.table.Author;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.BrokerWrite;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.Claimant;
import io.tidemark.table.FrozenOffsets;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.OffsetView;
import io.tidemark.table.RowSelection;
import io.tidemark.table.StoredBookmark;
import io.tidemark.table.StoredNotice;
import io.tidemark.table.TableHash;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.provider.MethodSource;

/** Entries of the log, and what followers forward to the leader, without their checksum. */
class CommandCodecFuzzTest {

    private static final CommitOffsets COMMIT = new CommitOffsets.Builder()
            .put("TopicA@GroupA", 0, 10)
            .put("TopicA@GroupA", 7, 11)
            .put("%RETRY%GroupA@GroupA", 0, 12)
            .put("TopicA@GroupB@broker-b", 65_535, 13)
            .build(1);

    private static final ClaimBroker CLAIM = new ClaimBroker(1, "", 0, new Claimant(1, "host:10911", 9, false));

    private static final BrokerRows ROWS = new BrokerRows.Builder("")
            .row("TopicA@GroupA", true)
            .put(0, 20)
            .put(3, 21)
            .row("TopicB@GroupA", false)
            .put(65_535, 22)
            .build();

    static Stream<byte[]> commands() {
        return Stream.concat(
                        Stream.of(GoldenFiles.hex("commit-offsets-v1.hex")),
                        Stream.of(
                                        COMMIT,
                                        new ResetOffsets(COMMIT),
                                        new ReleaseOffsets(
                                                2,
                                                List.of(
                                                        new PositionKey("TopicA@GroupA", 0),
                                                        new PositionKey("TopicA@GroupA", 7),
                                                        new PositionKey("TopicA@GroupB@broker-b", 65_535))),
                                        new DeleteOffsets(3, new RowSelection("", "GroupA", RowSelection.ANY_BROKER)),
                                        new CloneGroup(4, new RowSelection("TopicA", "GroupA", ""), "GroupC"),
                                        new ClaimBroker(5, "", 1, new Claimant(2, "other:10911", 10, true)),
                                        new ForgetBroker(6, ""),
                                        new WriteBrokerOffsets(7, new BrokerWrite(1, 1, 2, 100, 7, 0, ROWS)),
                                        new WriteBrokerOffsets(
                                                7, new BrokerWrite(1, 1, 2, 100, 7, 0, ROWS, "eu 100:9ae0", true)),
                                        new WriteBrokerOffsets(7, new BrokerWrite(1, 1, 2, 100, 7, 0, ROWS), ROWS),
                                        new NoteBroker("", new StoredNotice("other-log", "mount the volume", 7)),
                                        new AdvanceBrokerOffsets(8, 1, 0, ROWS),
                                        new Authored(
                                                new Author(ChangeKind.IMPORT, "ops", "host:1", "迁移", 9, 0), COMMIT),
                                        RestoreOffsets.of(
                                                9,
                                                Map.of(
                                                        new PositionKey("TopicA@GroupA", 0),
                                                        OffsetView.NONE,
                                                        new PositionKey("TopicA@GroupA", 7),
                                                        3L,
                                                        new PositionKey("TopicA@GroupB@broker-b", 65_535),
                                                        OffsetView.NONE)),
                                        new CreateBookmark(10, "b", "GroupA"),
                                        new DeleteBookmark(11, "all", ""),
                                        new ClaimGroup(12, "GroupA", "q", 3, "other", 2),
                                        new ReleaseGroupClaim(13, "GroupA", "q", 3),
                                        new ConditionalCommit(
                                                14,
                                                List.of(
                                                        new ConditionalPosition(
                                                                new Position(new PositionKey("TopicA@GroupA", 1), 5),
                                                                ConditionalPosition.ABSENT),
                                                        new ConditionalPosition(
                                                                new Position(new PositionKey("TopicA@GroupA", 2), 5),
                                                                4)),
                                                new Fence("GroupA", "q", 3, 1)))
                                .map(CommandCodec::encode))
                .map(Checksums::unsealed);
    }

    /** An exception while a command is applied would stop every node at the same entry. */
    @MethodSource("commands")
    @FuzzTest
    void decodedCommandReencodesExactlyAndCanBeApplied(byte[] unsealed) {
        byte[] entry = Checksums.sealed(unsealed);
        Command command = AllocationBound.hold(entry, () -> read(entry));
        if (command == null) {
            return;
        }
        assertArrayEquals(entry, CommandCodec.encode(command));
        assertEquals(entry.length, CommandCodec.encodedBytes(command));
        OffsetTable table = new OffsetTable();
        table.apply(1, 1, CLAIM.timeMillis(), CLAIM::applyTo);
        table.apply(2, 1, COMMIT.timeMillis(), new ResetOffsets(COMMIT)::applyTo);
        table.apply(3, 1, 1, editor -> {
            editor.putGroupClaim("GroupA", "q", "host", 1);
            editor.putBookmark("all", "", "", "");
        });
        table.apply(4, 1, command.timeMillis(), command::applyTo);
        assertWhole(table.freeze());
    }

    private static @Nullable Command read(byte[] entry) {
        try {
            return CommandCodec.decode(entry);
        } catch (CommandFormatException e) {
            return null;
        }
    }

    /** The table updates its count and hash with each change; this computes them from scratch. */
    private static void assertWhole(FrozenOffsets table) {
        long[] positionsAndHash = new long[2];
        table.<RuntimeException>forEachRow((row, offsets) -> {
            long rowHash = TableHash.rowHash(row);
            for (int i = 0; i < offsets.size(); i++) {
                positionsAndHash[0]++;
                positionsAndHash[1] +=
                        TableHash.positionHash(rowHash, offsets.queueId(i), offsets.offset(i), offsets.held(i));
            }
        });
        table.claims().forEach(claim -> positionsAndHash[1] += claim.computeHash());
        table.groupClaims().forEach(claim -> positionsAndHash[1] += TableHash.groupClaimHash(claim));
        for (StoredBookmark bookmark : table.bookmarks()) {
            long[] rowsHash = {0};
            table.<RuntimeException>forEachBookmarkedRow(
                    bookmark.name(), (row, offsets) -> rowsHash[0] += TableHash.positionsHash(row, offsets));
            positionsAndHash[1] += TableHash.bookmarkHash(bookmark, rowsHash[0]);
        }
        assertEquals(table.summary().positions(), positionsAndHash[0]);
        assertEquals(table.summary().hash(), positionsAndHash[1]);
    }
}
