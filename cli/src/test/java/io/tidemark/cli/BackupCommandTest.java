package io.tidemark.cli;

import static io.tidemark.cli.CommandRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.exit.ExitCode;
import io.tidemark.client.ScriptedNode;
import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.NodeStatusBody;
import io.tidemark.core.protocol.ReadSnapshotRequestHeader;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.SnapshotPartHeader;
import io.tidemark.core.version.BuildVersion;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.snapshot.OffsetSnapshotWriter;
import io.tidemark.table.snapshot.SnapshotOrigin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupCommandTest {

    private static final int PART_BYTES = 100;

    @TempDir
    private Path directory;

    private final Member leader = new Member("n1", "LEADER");
    private final Member follower = new Member("n2", "FOLLOWER");

    private byte[] table = new byte[0];
    private Path backup = Path.of("");

    @BeforeEach
    void writeTable() throws IOException {
        OffsetTable offsets = new OffsetTable();
        int changed = offsets.apply(7, 2, 1_700_000_000_000L, editor -> {
            for (int queue = 0; queue < 40; queue++) {
                editor.put("orders@billing", queue, 1_000 + queue);
            }
        });
        assertThat(changed).isEqualTo(40);
        Path snapshot = directory.resolve("snapshot");
        assertThat(new OffsetSnapshotWriter()
                        .write(offsets.freeze(), new SnapshotOrigin("uuid", "n2"), snapshot)
                        .bytes())
                .isGreaterThan(3 * PART_BYTES);
        table = Files.readAllBytes(snapshot);
        leader.file = table;
        follower.file = table;
        backup = directory.resolve("backup.json");
    }

    @AfterEach
    void close() throws IOException {
        leader.node.close();
        follower.node.close();
    }

    @Test
    void copiesTheTableOfAFollowerPartByPart() throws IOException {
        CommandRun result = backUp("");

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(backup).hasBinaryContent(table);
        assertThat(directory).isDirectoryNotContaining("glob:**.part");
        assertThat(result.out())
                .startsWith("file,writtenBy,clusterId,nodeId,index,term,time,positions,tableHash,problem\n");
        assertThat(result.out()).contains("backup.json,Tidemark,uuid,n2,7,2,2023-11-14T22:13:20Z,40,");
        assertThat(result.err()).contains("Wrote 40 positions");
        assertThat(leader.partsAsked()).isZero();
        assertThat(follower.partsAsked()).isEqualTo((table.length + PART_BYTES - 1) / PART_BYTES);
    }

    @Test
    void aSeriesDeletesOnlyItsOwnClustersBackups() throws IOException {
        backup = directory;
        Path foreign = directory.resolve("offsets-20200101T000000Z.json");
        assertThat(new OffsetSnapshotWriter()
                        .write(new OffsetTable().freeze(), new SnapshotOrigin("other", "n1"), foreign)
                        .bytes())
                .isPositive();
        Path oldest = Files.write(directory.resolve("offsets-20200102T000000Z.json"), table);
        Path previous = Files.write(directory.resolve("offsets-20200103T000000Z.json"), table);
        Path unreadable = Files.createFile(directory.resolve("offsets-20200104T000000Z.json"));

        CommandRun result = backUp("--keep 2");

        assertThat(List.of(foreign, oldest, previous, unreadable))
                .filteredOn(Files::notExists)
                .containsExactly(oldest);
        assertThat(result.err())
                .contains(
                        "keeps 2 files",
                        foreign.getFileName() + " (of the cluster other)",
                        unreadable.getFileName() + " (");
    }

    @Test
    void restartsOnTheNextNodeWhenTheTransferBreaks() {
        follower.endsBefore = 2 * PART_BYTES;

        CommandRun result = backUp("");

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(backup).hasBinaryContent(table);
        assertThat(result.err()).contains("n2 could not supply a backup").contains("Wrote 40 positions");
    }

    @Test
    void backupCorruptedInTransitIsRejected() throws IOException {
        byte[] corrupt = table.clone();
        corrupt[table.length / 2] ^= 1;
        follower.file = corrupt;

        assertThat(backUp("").err())
                .contains("the backup from n2 is corrupt: crc32c=")
                .contains("Wrote 40 positions");
        assertThat(backup).hasBinaryContent(table);

        Files.delete(backup);
        leader.file = corrupt;
        CommandRun result = backUp("");
        assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).contains("the backup from n1 is corrupt").contains("nothing was written");
        assertThat(backup).doesNotExist();
        assertThat(directory).isDirectoryNotContaining("glob:**.part");
    }

    @Test
    void existingFileIsReplacedOnlyOnRequest() throws IOException {
        Files.writeString(backup, "older");

        CommandRun rejected = backUp("");
        assertThat(rejected.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(rejected.err()).contains("--overwrite");
        assertThat(backup).hasContent("older");

        leader.endsBefore = 0;
        follower.endsBefore = PART_BYTES;
        CommandRun failed = backUp("--overwrite");
        assertThat(failed.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(backup).hasContent("older");

        follower.endsBefore = Long.MAX_VALUE;
        assertThat(backUp("--overwrite").exitCode()).isZero();
        assertThat(backup).hasBinaryContent(table);
    }

    private CommandRun backUp(String options) {
        return run("backup " + backup + " " + options + " --output csv --server n2=" + follower.node.address() + ",n1="
                + leader.node.address());
    }

    /** A node that hands out a file, up to a byte from which on it knows of no leader any more. */
    private static final class Member {

        private final String name;
        private final String role;
        private final ScriptedNode node = new ScriptedNode(this::respond);
        private volatile byte[] file = new byte[0];
        private volatile long endsBefore = Long.MAX_VALUE;

        Member(String name, String role) {
            this.name = name;
            this.role = role;
        }

        long partsAsked() {
            return node.requests().stream()
                    .filter(request -> request.code() == RequestCode.READ_SNAPSHOT)
                    .count();
        }

        private void respond(RemotingCommand request, ScriptedNode.Peer peer) throws IOException {
            if (request.code() == RequestCode.NODE_STATUS) {
                peer.send(RemotingCommand.response(
                        request, 0, null, ExtFields.of(FieldName.VERSION, BuildVersion.CURRENT), status()));
                return;
            }
            ReadSnapshotRequestHeader header = ReadSnapshotRequestHeader.from(request.extFields());
            int from = (int) header.from();
            if (from >= endsBefore) {
                peer.send(RemotingCommand.response(
                        request,
                        ErrorKind.UNAVAILABLE.code(),
                        "there is no leader",
                        AnswerHeader.error(ErrorKind.UNAVAILABLE).toFields()));
                return;
            }
            peer.send(RemotingCommand.response(
                    request,
                    0,
                    null,
                    new SnapshotPartHeader(9, file.length).toFields(),
                    Arrays.copyOfRange(file, from, Math.min(file.length, from + PART_BYTES))));
        }

        private byte[] status() {
            return new NodeStatusBody(
                            name,
                            role,
                            node.address().toString(),
                            2,
                            9,
                            "00000000000000ff",
                            "uuid",
                            "tidemark",
                            "",
                            "",
                            40,
                            List.of(),
                            List.of())
                    .encode();
        }
    }
}
