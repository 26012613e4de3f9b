package io.tidemark.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.table.OffsetTable;
import io.tidemark.table.snapshot.LoadedSnapshot;
import io.tidemark.table.snapshot.OffsetSnapshotWriter;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotTablesTest {

    @TempDir
    Path directory;

    private final SnapshotTables tables = new SnapshotTables();
    private Path one = Path.of("");
    private Path other = Path.of("");

    @BeforeEach
    void write() throws IOException {
        one = write("one.json");
        other = write("other.json");
    }

    private Path write(String name) throws IOException {
        OffsetTable table = new OffsetTable();
        table.apply(1, 1, 0, editor -> editor.put("orders@billing", 0, 7));
        Path file = directory.resolve(name);
        var unused = new OffsetSnapshotWriter().write(table.freeze(), SnapshotFixture.ORIGIN, file);
        return file;
    }

    @Test
    void checkedTableIsReusedOnce() throws IOException {
        LoadedSnapshot checked = tables.check(one);

        assertThat(tables.load(one).table()).isSameAs(checked.table());
        assertThat(tables.load(one).table()).isNotSameAs(checked.table());
    }

    @Test
    void checkedTableIsDroppedWhenAnotherIsLoaded() throws IOException {
        LoadedSnapshot checked = tables.check(one);

        assertThat(tables.load(other).table()).isNotSameAs(checked.table());
        assertThat(tables.load(one).table()).isNotSameAs(checked.table());
    }
}
