package io.tidemark.raft.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.raft.start.DamagedStorageException;
import io.tidemark.raft.start.DirectoryInUseException;
import io.tidemark.raft.storage.DataDirectory;
import io.tidemark.raft.storage.DirectoryLock;
import io.tidemark.raft.storage.NewStorage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeStorageTest {
    private DataDirectory directory;
    private NodeStorage storage;

    @BeforeEach
    void create(@TempDir Path root) {
        directory = DataDirectory.at(root.resolve("data"));
        storage = new NodeStorage(directory);
    }

    @AfterEach
    void close() {
        storage.close();
    }

    @Test
    void locksTheDirectoryAndInspectsIt() throws Exception {
        store(directory, FormatLevel.NEWEST);

        assertThat(storage.inspectInBackground("n1")).isTrue();

        assertThatThrownBy(() -> DirectoryLock.acquire(directory)).isInstanceOf(DirectoryInUseException.class);
        assertThat(storage.inspect().complete()).isTrue();
    }

    @Test
    void closingDuringTheInspectionReleasesTheDirectoryAndTheLog() throws Exception {
        store(directory, FormatLevel.NEWEST);
        assertThat(storage.inspectInBackground("n1")).isTrue();

        storage.close();

        try (NodeStorage next = new NodeStorage(directory)) {
            next.lock();
            assertThat(next.inspect().complete()).isTrue();
        }
    }

    @Test
    void reportsCorruptionToTheThreadThatOpensTheStore() throws Exception {
        store(directory, FormatLevel.NEWEST);
        Files.writeString(directory.raftMetaFile(), "corrupt");

        assertThat(storage.inspectInBackground("n1")).isTrue();

        assertThatThrownBy(storage::inspect).isInstanceOf(DamagedStorageException.class);
    }

    @Test
    void doesNotInspectADirectoryInUse() throws Exception {
        store(directory, FormatLevel.NEWEST);
        try (NodeStorage other = new NodeStorage(directory)) {
            other.lock();

            assertThat(storage.inspectInBackground("n1")).isFalse();
            assertThatThrownBy(storage::lock).isInstanceOf(DirectoryInUseException.class);
        }
    }

    @Test
    void doesNotInspectStorageThatASuccessorReplaces() throws Exception {
        store(directory, FormatLevel.NEWEST);
        Files.writeString(directory.raftMetaFile(), "corrupt");
        store(directory.successor(), FormatLevel.NEWEST);

        assertThat(storage.inspectInBackground("n1")).isFalse();

        directory.adoptSuccessor();
        assertThat(storage.inspect().complete()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"n2, 0", "n1, 1"})
    void doesNotInspectTheStorageOfAnotherNodeOrANewerBuild(String nodeId, int levelsAhead) throws Exception {
        store(directory, FormatLevel.NEWEST + levelsAhead);

        assertThat(storage.inspectInBackground(nodeId)).isFalse();
    }

    @Test
    void createsNothingBeforeAFirstStart() {
        assertThat(storage.inspectInBackground("n1")).isFalse();
        assertThat(directory.root()).doesNotExist();
    }

    private static void store(DataDirectory target, int formatLevel) throws Exception {
        NewStorage.create(target);
        new IdentityFile(target).write(new StoredIdentity("cluster", "n1", "first", new TreeMap<>(), "", formatLevel));
    }
}
