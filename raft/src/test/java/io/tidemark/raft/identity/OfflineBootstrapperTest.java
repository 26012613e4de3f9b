package io.tidemark.raft.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.storage.DataDirectory;
import io.tidemark.raft.storage.LastTable;
import io.tidemark.table.OffsetTable;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OfflineBootstrapperTest {

    @TempDir
    Path temporary;

    @Test
    void aBootstrapThatFailsLeavesNothingOnTheDisks() {
        DataDirectory directory = new DataDirectory(temporary.resolve("n1"), temporary.resolve("disk"));
        IdentitySettings settings =
                new IdentitySettings("n1", new TreeMap<>(Map.of("n1", new Endpoint("127.0.0.1", 1))), false);
        OffsetTable table = new OffsetTable();
        assertThat(table.apply(1, 1, 1_000, editor -> editor.put("orders@billing", 0, 7)))
                .isEqualTo(1);
        LastTable offsets = new LastTable(table, 1, 1, List.of());

        // The last file but one has no place for a second line.
        assertThatThrownBy(() -> new OfflineBootstrapper(settings, directory).bootstrap(offsets, "", "two\nlines", ""))
                .isInstanceOf(IllegalArgumentException.class);

        assertThat(directory.successor().root()).doesNotExist();
        assertThat(directory.successor().logPath()).doesNotExist();
    }
}
