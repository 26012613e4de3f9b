package io.tidemark.broker.host.reports;

import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.wire.QueueCause;
import java.util.Map;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.constant.PermName;
import org.jspecify.annotations.Nullable;

/** The settings with which a broker rejects a group's pulls and POPs. Only the thread {@code tidemark-report} uses it. */
final class ReadRestrictions {
    /** The index of the read permission among those that {@code mqadmin} can withdraw from a group for one topic. */
    private static final int READ_INDEX = 2;

    private final BrokerController controller;

    ReadRestrictions(BrokerController controller) {
        this.controller = controller;
    }

    /** Returns the first setting that keeps a group from reading a topic, or null if there is none. */
    @Nullable
    QueueCause find(String topic, String group) {
        Object settings = settings(group);
        if (settings == null && isMissing(group)) {
            return QueueCause.GROUP_MISSING;
        }
        if (settings != null && !Symbol.GROUP_ENABLED.isTrue(settings)) {
            return QueueCause.PAUSED;
        }
        TopicConfig config = controller.getTopicConfigManager().selectTopicConfig(topic);
        boolean forbidden = !PermName.isReadable(controller.getBrokerConfig().getBrokerPermission())
                || (config != null && !PermName.isReadable(config.getPerm()))
                || Symbol.FORBIDDEN.isTrue(controller.getSubscriptionGroupManager(), group, topic, READ_INDEX);
        return forbidden ? QueueCause.READ_FORBIDDEN : null;
    }

    /** Whether the broker lacks a group, and does not create it. */
    boolean isMissing(String group) {
        return !controller.getBrokerConfig().isAutoCreateSubscriptionGroup() && settings(group) == null;
    }

    /** Reads the table, because the manager's lookup would create the group. */
    private @Nullable Object settings(String group) {
        Map<String, ?> groups = controller.getSubscriptionGroupManager().getSubscriptionGroupTable();
        return groups.get(group);
    }
}
