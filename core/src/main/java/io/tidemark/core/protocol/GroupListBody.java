package io.tidemark.core.protocol;

import java.util.List;
import java.util.Objects;

/**
 * The JSON body of a successful response to {@link RequestCode#LIST_GROUPS}: one page of the groups that have
 * positions. Decoders skip unknown members.
 *
 * @param groups the groups, sorted by name; empty after the last group
 */
public record GroupListBody(List<Group> groups) {

    public GroupListBody {
        groups = List.copyOf(groups);
    }

    /**
     * Statistics for one group, across all brokers.
     *
     * @param topics the number of distinct topics in which the group has positions
     * @param positions the number of positions
     * @param brokers the number of brokers on which the group has positions
     * @param movedMillis when an offset last changed, in milliseconds since the epoch by the leader's clock; 0 if that
     *     was before the responding node loaded its table
     * @param committedMillis when an offset was last committed or reset, even to the same value; same unit and meaning
     *     of 0 as {@code movedMillis}
     */
    public record Group(String group, int topics, long positions, int brokers, long movedMillis, long committedMillis) {

        public Group {
            Objects.requireNonNull(group, "group");
        }
    }

    public byte[] encode() {
        return JsonBody.encode(this);
    }

    /**
     * Decodes a body.
     *
     * @throws InvalidFieldException if the body is malformed
     */
    public static GroupListBody decode(byte[] bytes) {
        return JsonBody.decode(bytes, GroupListBody.class, "not a list of groups");
    }
}
