package io.tidemark.core.access;

import io.tidemark.core.offset.RowKey;

/** An account's permission on the offsets of matching topics and groups, on every broker. */
public record Grant(NamePattern topic, NamePattern group, Permission permission) {

    /** Returns whether this grant allows the operation on everything named; "" means every topic or every group. */
    boolean allows(Permission needed, String topicName, String groupName) {
        return permission.compareTo(needed) >= 0
                && group.covers(groupName)
                && (topic.covers(topicName) || coversRetries(topicName, groupName));
    }

    /** A consumer also reads its group's retries. A POP retry topic holds those of one topic, and follows that topic. */
    private boolean coversRetries(String topicName, String groupName) {
        return RowKey.retriedTopic(topicName, groupName)
                .map(topic::covers)
                .orElseGet(() -> RowKey.isDerivedTopic(topicName, groupName));
    }

    /** Returns whether this grant denies any part of what is named. */
    boolean denies(String topicName, String groupName) {
        return permission == Permission.DENY
                && group.touches(groupName)
                && (topic.touches(topicName)
                        || RowKey.retriedTopic(topicName, groupName)
                                .filter(topic::touches)
                                .isPresent());
    }
}
