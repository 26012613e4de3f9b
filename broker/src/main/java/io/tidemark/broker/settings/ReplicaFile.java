package io.tidemark.broker.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An {@link OwnFile} that names the broker.conf of its replica in a comment, so that replicas can share RocketMQ's directory. The install
 * script writes that comment, and looks for this class's name to learn whether a jar reads it.
 */
final class ReplicaFile {
    private static final Pattern COMMENT = Pattern.compile("(?m)^# only-for-broker-conf: (.+)$");

    final Path path;

    /** Null if this JVM's locale cannot express the name. */
    private final @Nullable Path brokerConf;

    private ReplicaFile(Path path, @Nullable Path brokerConf) {
        this.path = path;
        this.brokerConf = brokerConf;
    }

    /** Returns null if the file is missing or names no replica. A relative name begins at RocketMQ's directory. */
    static @Nullable ReplicaFile read(Path rocketMqHome, Path file) throws IOException {
        if (Files.notExists(file)) {
            return null;
        }
        Matcher comment = COMMENT.matcher(new String(PluginSettings.readBytes(file), UTF_8).replace("\uFEFF", ""));
        if (!comment.find()) {
            return null;
        }
        try {
            return new ReplicaFile(file, rocketMqHome.resolve(comment.group(1)));
        } catch (InvalidPathException e) {
            return new ReplicaFile(file, null);
        }
    }

    /** Whether the named file has moved, or has another path in the broker's container. */
    boolean isOrphaned() {
        return brokerConf == null || Files.notExists(brokerConf);
    }

    boolean names(Path conf) throws IOException {
        return brokerConf != null
                && Files.exists(brokerConf)
                && Files.exists(conf)
                && Files.isSameFile(brokerConf, conf);
    }

    /** Whether a file describes the named replica too, as does one that a deployment tool has written to a new directory. */
    boolean namesCopyOf(Path conf) throws IOException {
        if (brokerConf == null || !Files.isReadable(brokerConf) || !Files.isRegularFile(conf)) {
            return false;
        }
        Properties named = PluginSettings.readAsRocketMq(brokerConf);
        Properties other = PluginSettings.readAsRocketMq(conf);
        // RocketMQ adds every default when it saves the file, so a key that only one file has is no difference.
        return agree(named, other, "listenPort", "10911")
                && agree(named, other, "brokerId", "0")
                && Stream.of("storePathRootDir", "bindAddress", "brokerIP1", "dLegerSelfId")
                        .filter(key -> named.containsKey(key) && other.containsKey(key))
                        .allMatch(key -> agree(named, other, key, ""));
    }

    private static boolean agree(Properties one, Properties other, String key, String absent) {
        return one.getProperty(key, absent)
                .trim()
                .equals(other.getProperty(key, absent).trim());
    }
}
