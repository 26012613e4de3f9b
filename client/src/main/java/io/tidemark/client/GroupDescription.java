package io.tidemark.client;

import java.util.List;

/**
 * All positions of a group.
 *
 * @param positions the positions on all brokers, ordered by topic, broker and queue. Empty if the group has none or, in
 *     a stale read, if the node has not applied any yet
 * @param revision the revision of the first page; later pages of a large group may be newer
 * @param stale whether newer commits may have been acknowledged before the read, see {@link ReadOptions#stale}
 */
public record GroupDescription(String group, List<GroupPosition> positions, long revision, boolean stale) {

    public GroupDescription {
        positions = List.copyOf(positions);
    }
}
