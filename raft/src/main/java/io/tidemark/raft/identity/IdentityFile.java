package io.tidemark.raft.identity;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.raft.start.DirectoryFailedException;
import io.tidemark.raft.storage.ChecksummedFile;
import io.tidemark.raft.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** The file that stores the identity of a data directory. A first start writes it last. */
final class IdentityFile {

    /** Omitted if the cluster replaced no other cluster. */
    private static final String REPLACED = "replaced";

    /** Omitted at the oldest level, so that such a file is the one that the first release writes. */
    private static final String INITIAL_FORMAT_LEVEL = "initialFormatLevel";

    private final ChecksummedFile file;

    IdentityFile(DataDirectory directory) {
        this.file = new ChecksummedFile(directory.identityFile(), "identity");
    }

    /** The identity; empty when there is no file. */
    Optional<StoredIdentity> read() throws IOException {
        try {
            Map<String, String> fields = file.read();
            SortedMap<String, BootstrapMember> bootstrapMembers =
                    BootstrapMember.parse(fields.getOrDefault("founders", "?"));
            if (bootstrapMembers == null) {
                throw new IOException("file=" + file.path() + " has an invalid list of founders");
            }
            return Optional.of(new StoredIdentity(
                    fields.getOrDefault("clusterId", ""),
                    fields.getOrDefault("nodeId", ""),
                    fields.getOrDefault("incarnation", ""),
                    bootstrapMembers,
                    fields.getOrDefault(REPLACED, ""),
                    fields.containsKey(INITIAL_FORMAT_LEVEL)
                            ? Integer.parseInt(fields.get(INITIAL_FORMAT_LEVEL))
                            : FormatLevel.OLDEST));
        } catch (NumberFormatException e) {
            throw new IOException(
                    "file=" + file.path() + " has an " + INITIAL_FORMAT_LEVEL + " that is not a number", e);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    void write(StoredIdentity identity) throws DirectoryFailedException {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("clusterId", identity.clusterId());
        fields.put("nodeId", identity.nodeId());
        fields.put("incarnation", identity.incarnation());
        fields.put("founders", BootstrapMember.text(identity.bootstrapMembers()));
        if (!identity.replaced().isEmpty()) {
            fields.put(REPLACED, identity.replaced());
        }
        if (identity.initialFormatLevel() != FormatLevel.OLDEST) {
            fields.put(INITIAL_FORMAT_LEVEL, Integer.toString(identity.initialFormatLevel()));
        }
        try {
            file.write(fields);
        } catch (IOException e) {
            throw new DirectoryFailedException("write", file.path(), e);
        }
    }
}
