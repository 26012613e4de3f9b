package io.tidemark.raft.identity;

import io.tidemark.raft.StoreSettings;
import io.tidemark.raft.rpc.ListenAddress;
import io.tidemark.raft.rpc.PeerTls;
import io.tidemark.raft.start.StoreStartException;
import io.tidemark.raft.start.Troubles;
import io.tidemark.raft.start.WrongNodeException;
import io.tidemark.raft.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the settings with which a store would not open. It locks and writes nothing, so the node may be running. */
public final class StoreCheck {
    private StoreCheck() {}

    /** Throws the first problem, with a message for the operator. */
    public static void run(StoreSettings settings) throws IOException, StoreStartException {
        PeerTls.of(settings, new Troubles());
        new ListenAddress(settings).requireLocal();
        requireWritable("storePathRootDir", settings.rootDir());
        requireWritable("logPath", settings.logPath());
        DataDirectory directory = new DataDirectory(settings.rootDir(), settings.logPath());
        directory.requireAccess();
        directory.requireOwnLog();
        Path inside = DataDirectory.at(settings.rootDir()).log();
        if (Files.exists(inside) && !Files.exists(directory.log())) {
            throw new IOException("logPath=" + settings.logPath() + " has no log, so the node would count as wiped."
                    + " Stop the node, and move " + inside + " there");
        }
        // A start replaces the identity with that of a successor.
        Optional<StoredIdentity> known =
                directory.hasSuccessor() ? Optional.empty() : new IdentityFile(directory).read();
        if (known.isPresent() && !known.get().nodeId().equals(settings.nodeId())) {
            throw new WrongNodeException(directory.identityFile(), known.get().nodeId(), settings.nodeId());
        }
    }

    /** A start creates a missing directory in its nearest existing parent. */
    private static void requireWritable(String key, Path directory) throws IOException {
        Path existing = directory;
        while (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        if (!Files.isDirectory(existing)) {
            throw new IOException(key + "=" + directory + ", but " + existing + " is not a directory");
        }
        if (!Files.isWritable(existing)) {
            throw new IOException(key + "=" + directory + ", but this user cannot write to " + existing
                    + ". Correct its permissions, or run the check as the node's user");
        }
    }
}
