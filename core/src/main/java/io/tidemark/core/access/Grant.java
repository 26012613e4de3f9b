package io.tidemark.core.access;

import io.tidemark.core.offset.RowKey;

/** One entry of an account: what it may do with the offsets of some topics and groups, at whichever broker. */
public record Grant(NamePattern topic, NamePattern group, Permission permission) {

    /** Whether it allows this for all that is named; "" stands for every topic, or every group. */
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

    /** Whether it forbids a part of what is named. */
    boolean denies(String topicName, String groupName) {
        return permission == Permission.DENY
                && group.touches(groupName)
                && (topic.touches(topicName)
                        || RowKey.retriedTopic(topicName, groupName)
                                .filter(topic::touches)
                                .isPresent());
    }
}
