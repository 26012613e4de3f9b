package io.tidemark.history.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.raft.start.Troubles;
import io.tidemark.table.OffsetTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MisdatedTimesTest {

    private static final long NOW = 1_000_000;

    @TempDir
    Path directory;

    private final OffsetTable table = new OffsetTable();

    @Test
    @SuppressWarnings("NullAway") // the history is not read
    void rejectsEveryTimeWhileItsFileCannotBeRead() throws Exception {
        Path file = Files.createDirectory(directory.resolve("misdated"));
        MisdatedTimes times = new MisdatedTimes(file, table, () -> NOW, new Troubles());

        assertThatThrownBy(() -> times.requireDated(NOW, null)).hasMessageContaining("cannot read " + file);

        Files.delete(file);
        times.requireDated(NOW, null);
    }

    @Test
    void repeatsAFailedWrite() throws IOException {
        Path file = directory.resolve("missing").resolve("misdated");
        MisdatedTimes times = new MisdatedTimes(file, table, () -> NOW, new Troubles());
        table.apply(1, 1, 2 * NOW, editor -> {});
        times.check();

        Files.createDirectory(directory.resolve("missing"));
        times.check();

        assertThat(file).hasContent("1000000 1120000");
    }
}
