package io.tidemark.broker.installer;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The user who gets the secret, and the reason for that choice. Root can read the secret whoever owns it. */
final class BrokerUser {
    static final int ROOT = 0;

    final int id;

    /** Completes the sentence "That user ...". Empty if the user is known: from --user, or from the running broker. */
    final String reason;

    BrokerUser(int id, String reason) {
        this.id = id;
        this.reason = reason;
    }

    static int owner(Path file) throws IOException {
        return (Integer) Files.getAttribute(file, "unix:uid");
    }

    /** Chooses the user of a stopped broker, from the best evidence to the weakest. */
    static BrokerUser infer(InstallArguments request, BrokerConf conf, List<RunningBroker> others)
            throws IOException, Refusal {
        Path secret = request.home().secret;
        boolean isSecretAssigned = Files.exists(secret) && owner(secret) != ROOT;
        // The default store and a relative one depend on the user and the directory of the next start.
        File store = new File(conf.ofRocketMq("storePathRootDir", ""));
        if (store.isAbsolute() && store.isDirectory()) {
            int owner = ownerOfStore(store.toPath());
            int caller = Integer.parseUnsignedInt(request.text("caller"));
            // Only root can give a file away. Root as the owner is no reason to take the secret from another user.
            if ((caller == ROOT || caller == owner) && (owner != ROOT || !isSecretAssigned)) {
                return new BrokerUser(owner, "owns the broker's store");
            }
        }
        Set<Integer> users = others.stream().map(broker -> broker.user).collect(Collectors.toSet());
        if (isSecretAssigned || (users.isEmpty() && Files.exists(secret))) {
            return new BrokerUser(owner(secret), "has the secret of the earlier installation");
        }
        if (users.size() > 1) {
            throw Refusal.ofUsage("several users run brokers on this host. Name the right one with --user.");
        }
        return users.isEmpty()
                ? new BrokerUser(owner(request.conf()), "owns the settings file")
                : new BrokerUser(users.iterator().next(), "runs another broker on this host");
    }

    /** Root may own the store only as a mount point, so the directory that the broker creates in it also counts. */
    private static int ownerOfStore(Path store) throws IOException {
        Path log = store.resolve("commitlog");
        return owner(store) == ROOT && Files.exists(log) ? owner(log) : owner(store);
    }
}
