package io.tidemark.raft.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.raft.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BootstrapFileTest {

    private static final BootstrapRecord BOOTSTRAP = new BootstrapRecord(
            Instant.ofEpochMilli(1_234), "ops", "restore", 4_711, "new", "old,older", "磁盘 100%\na=b+c");

    @TempDir
    Path root;

    private final List<BootstrapRecord> heard = new ArrayList<>();

    @Test
    void recordIsRedeliveredUntilItIsHandled() throws IOException {
        BootstrapFile file = new BootstrapFile(DataDirectory.at(root));
        file.write(BOOTSTRAP);

        assertThatThrownBy(() -> file.tell(bootstrap -> {
                    throw new IllegalStateException("the process ends");
                }))
                .hasMessage("the process ends");
        file.tell(heard::add);
        file.tell(heard::add);

        assertThat(heard).containsExactly(BOOTSTRAP);
    }

    @Test
    void corruptFileIsIgnoredAndKept() throws IOException {
        DataDirectory directory = DataDirectory.at(root);
        Files.writeString(directory.bootstrapFile(), "damaged");

        new BootstrapFile(directory).tell(heard::add);

        assertThat(heard).isEmpty();
        assertThat(directory.bootstrapFile()).hasContent("damaged");
    }
}
