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

class FoundingFileTest {

    private static final FoundingRecord FOUNDING = new FoundingRecord(
            Instant.ofEpochMilli(1_234), "ops", "restore", 4_711, "new", "old,older", "磁盘 100%\na=b+c");

    @TempDir
    Path root;

    private final List<FoundingRecord> heard = new ArrayList<>();

    @Test
    void isToldUntilItWasHeardAndThenNoMore() throws IOException {
        FoundingFile file = new FoundingFile(DataDirectory.at(root));
        file.write(FOUNDING);

        assertThatThrownBy(() -> file.tell(founding -> {
                    throw new IllegalStateException("the process ends");
                }))
                .hasMessage("the process ends");
        file.tell(heard::add);
        file.tell(heard::add);

        assertThat(heard).containsExactly(FOUNDING);
    }

    @Test
    void aCorruptOneIsNotBelievedAndStaysForAPerson() throws IOException {
        DataDirectory directory = DataDirectory.at(root);
        Files.writeString(directory.foundingFile(), "damaged");

        new FoundingFile(directory).tell(heard::add);

        assertThat(heard).isEmpty();
        assertThat(directory.foundingFile()).hasContent("damaged");
    }
}
