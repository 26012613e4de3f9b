package io.tidemark.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.table.snapshot.OffsetSnapshotLoader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenSnapshotsTest {

    @TempDir
    Path temporary;

    private SnapshotFixture node = unset();
    private OpenSnapshots snapshots = new OpenSnapshots(DataDirectory.at(Path.of("")));
    private long now = Long.MAX_VALUE - 5; // a clock that runs over meanwhile

    @BeforeEach
    void open() throws Exception {
        node = new SnapshotFixture(DataDirectory.at(temporary.resolve("node")));
        snapshots = new OpenSnapshots(node.directory, () -> now);
    }

    @AfterEach
    void close() throws Exception {
        snapshots.close();
        node.close();
    }

    @Test
    void aCopyIsWholeThoughNewerSnapshotsReplaceIt() throws Exception {
        takeLarge();
        OpenSnapshots.Part first = snapshots.begin();
        assertThat(first.fileBytes()).isGreaterThan(2L * OpenSnapshots.PART_BYTES_MAX);
        node.apply("orders", 2);
        assertThat(node.take().isOk()).isTrue();

        Path copy = temporary.resolve("copy");
        Files.write(copy, rest(first));

        assertThat(new OffsetSnapshotLoader().load(copy).summary().index()).isEqualTo(first.revision());
        assertThat(snapshots.count()).as("open, when the last part was read").isZero();
        assertThat(snapshots.read(first.revision(), 0)).isNull();
        assertThat(snapshots.begin().revision()).isGreaterThan(first.revision());
    }

    @Test
    void snapshotStaysOpenUntilAllCopiesFinish() throws Exception {
        takeLarge();
        OpenSnapshots.Part one = snapshots.begin();
        OpenSnapshots.Part other = snapshots.begin();
        assertThat(rest(one)).hasSize((int) one.fileBytes());
        assertThat(snapshots.count()).isEqualTo(1);
        assertThat(rest(other)).hasSize((int) one.fileBytes());
        assertThat(snapshots.count()).isZero();
    }

    @Test
    void idleCopyExpires() throws Exception {
        takeLarge();
        OpenSnapshots.Part first = snapshots.begin();
        now += TimeUnit.SECONDS.toNanos(OpenSnapshots.IDLE_SECONDS) - 1;
        snapshots.closeIdle();
        assertThat(snapshots.read(first.revision(), first.content().length)).isNotNull();
        now += TimeUnit.SECONDS.toNanos(OpenSnapshots.IDLE_SECONDS) - 1;
        snapshots.closeIdle();
        assertThat(snapshots.count()).isEqualTo(1);
        now++;
        snapshots.closeIdle();
        assertThat(snapshots.count()).isZero();
    }

    @Test
    void leastRecentlyReadSnapshotIsEvicted() throws Exception {
        takeLarge();
        OpenSnapshots.Part first = snapshots.begin();
        OpenSnapshots.Part second = beginNext();
        while (snapshots.count() < OpenSnapshots.OPEN_MAX) {
            assertThat(beginNext().revision()).isGreaterThan(second.revision());
        }
        now++;
        assertThat(snapshots.read(first.revision(), first.content().length)).isNotNull();

        OpenSnapshots.Part last = beginNext();

        assertThat(snapshots.count()).isEqualTo(OpenSnapshots.OPEN_MAX);
        assertThat(snapshots.read(second.revision(), 0)).isNull();
        assertThat(snapshots.read(first.revision(), 0)).isNotNull();
        assertThat(snapshots.read(last.revision(), 0)).isNotNull();
    }

    /** Begins to copy a snapshot that is newer than all before. */
    private OpenSnapshots.Part beginNext() throws Exception {
        now++;
        node.apply("orders", node.index());
        assertThat(node.take().isOk()).isTrue();
        return snapshots.begin();
    }

    @Test
    void withoutASnapshotThereIsNothingToCopy() {
        assertThatThrownBy(() -> snapshots.begin())
                .isInstanceOf(IOException.class)
                .hasMessageContaining("there is no snapshot");
    }

    private void takeLarge() throws Exception {
        node.apply(editor -> {
            for (int i = 0; i < 150_000; i++) {
                editor.put("large-" + i / 50_000 + "@group", i % 50_000, 1_000_000_000L + i);
            }
        });
        assertThat(node.take().isOk()).isTrue();
    }

    /** A part and all that follow it. */
    private byte[] rest(OpenSnapshots.Part first) throws IOException {
        ByteArrayOutputStream copy = new ByteArrayOutputStream();
        copy.writeBytes(first.content());
        while (copy.size() < first.fileBytes()) {
            copy.writeBytes(Objects.requireNonNull(snapshots.read(first.revision(), copy.size()))
                    .content());
        }
        return copy.toByteArray();
    }

    @SuppressWarnings("NullAway") // set before each test
    private static SnapshotFixture unset() {
        return null;
    }
}
