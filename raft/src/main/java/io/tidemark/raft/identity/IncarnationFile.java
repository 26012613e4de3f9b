package io.tidemark.raft.identity;

import io.tidemark.raft.start.DamagedStorageException;
import io.tidemark.raft.start.DirectoryFailedException;
import io.tidemark.raft.storage.ChecksummedFile;
import io.tidemark.raft.storage.CorruptFileException;
import io.tidemark.raft.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.Map;
import java.util.UUID;

/**
 * The file that stores a directory's random id, its incarnation. A first start writes it first, before any other node
 * sees the id, so an interrupted bootstrap resumes with the id that the others recorded. The file is deleted once the
 * identity contains the id. A directory that later loses its identity and storage must look new, and not like an
 * interrupted bootstrap.
 */
final class IncarnationFile {

    private final ChecksummedFile file;

    IncarnationFile(DataDirectory directory) {
        this.file = new ChecksummedFile(directory.incarnationFile(), "incarnation");
    }

    /** Returns the directory's incarnation, creating one if necessary. */
    String readOrCreate() throws DirectoryFailedException, DamagedStorageException {
        try {
            return file.read().getOrDefault("incarnation", "");
        } catch (NoSuchFileException e) {
            return create();
        } catch (CorruptFileException e) {
            throw new DamagedStorageException(
                    file.path(),
                    e.corruption(),
                    "This node never belonged to a cluster: delete the file and start again.",
                    e);
        } catch (IOException e) {
            throw new DirectoryFailedException("read", file.path(), e);
        }
    }

    /** Deletes the file. Call once the identity contains the incarnation. */
    void delete() throws DirectoryFailedException {
        try {
            Files.deleteIfExists(file.path());
        } catch (IOException e) {
            throw new DirectoryFailedException("delete", file.path(), e);
        }
    }

    private String create() throws DirectoryFailedException {
        String incarnation = UUID.randomUUID().toString();
        try {
            file.write(Map.of("incarnation", incarnation));
            return incarnation;
        } catch (IOException e) {
            throw new DirectoryFailedException("write", file.path(), e);
        }
    }
}
