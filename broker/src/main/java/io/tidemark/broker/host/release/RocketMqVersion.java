package io.tidemark.broker.host.release;

import io.tidemark.broker.sync.port.PluginLog;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.rocketmq.common.MQVersion;

/** A release of RocketMQ. Immutable. */
public final class RocketMqVersion {
    /** The releases that the scenarios run. */
    private static final List<String> TESTED = Arrays.asList("4.9.3", "4.9.7", "5.1.4", "5.3.3", "5.5.0", "5.5.1");

    private static final Pattern BEFORE_4_9_4 = Pattern.compile("4\\.([0-8]\\..*|9\\.[0-3])");

    /** These lack {@code MessageStoreConfig.getMappedFileSizeCommitLog}, and the JVM reports that only at its first call. */
    private static final Pattern BEFORE_4_5_2 = Pattern.compile("4\\.([0-4]\\..*|5\\.[01])");

    private final String name;

    /** @param description the name of a constant of {@code MQVersion.Version}, such as V5_3_3 */
    RocketMqVersion(String description) {
        this.name = description.replaceFirst("^V", "").replace('_', '.');
    }

    public static RocketMqVersion current() {
        return new RocketMqVersion(MQVersion.getVersionDesc(MQVersion.CURRENT_VERSION));
    }

    public String name() {
        return name;
    }

    /** Whether the broker sends a consumer that pulls beyond the end of a complete queue to its start, not to its end. */
    public boolean restartsQueues() {
        return BEFORE_4_9_4.matcher(name).matches();
    }

    /** Whether the crash recovery of a DLedger member can cut its queues too short. No release since 5.2.0 has a fix. */
    public boolean cutsDledgerQueues() {
        return !name.matches("(4|5\\.[01])\\..*");
    }

    /** @throws IllegalStateException if the release is too old for the plug-in */
    public void requireSupported() {
        if (BEFORE_4_5_2.matcher(name).matches()) {
            throw new IllegalStateException("RocketMQ " + name
                    + " is too old for the plug-in. Upgrade the broker to 4.9 or newer, or remove the plug-in's jar");
        }
    }

    public void warnIfUntested(PluginLog logger) {
        if (!TESTED.contains(name)) {
            logger.warn("the plug-in has not been tested with RocketMQ " + name + ", only with "
                    + String.join(", ", TESTED) + "; try a restart and a failover on a test broker first");
        }
    }
}
