package io.tidemark.broker.survivor;

import org.jspecify.annotations.Nullable;

/** One group's place in one queue. Immutable. */
public final class GroupQueue {
    public final String topic;
    public final String group;
    public final int queueId;

    public GroupQueue(String topic, String group, int queueId) {
        this.topic = topic;
        this.group = group;
        this.queueId = queueId;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        if (!(other instanceof GroupQueue)) {
            return false;
        }
        GroupQueue that = (GroupQueue) other;
        return queueId == that.queueId && topic.equals(that.topic) && group.equals(that.group);
    }

    @Override
    public int hashCode() {
        return 31 * (31 * topic.hashCode() + group.hashCode()) + queueId;
    }

    @Override
    public String toString() {
        return "group=" + group + " topic=" + topic + " queueId=" + queueId;
    }
}
