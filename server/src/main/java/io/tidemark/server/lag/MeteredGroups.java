package io.tidemark.server.lag;

import io.tidemark.advice.spelling.GroupPattern;
import java.util.List;
import java.util.stream.Stream;

/**
 * The settings that decide which groups get metrics of their own, and their limits on lag.
 *
 * @param max the most groups that get such metrics
 * @param byTopic whether they also get lag metrics per topic and broker
 * @param limits in order of precedence
 */
public record MeteredGroups(
        int max, boolean byTopic, List<GroupPattern> included, List<GroupPattern> excluded, List<Limit> limits) {
    /** Creates settings that include all groups, and have no limits. */
    public MeteredGroups(int max, boolean byTopic) {
        this(max, byTopic, List.of(new GroupPattern("*")), List.of(), List.of());
    }

    /** The limit of the groups that match a pattern. */
    public record Limit(GroupPattern groups, LagLimit limit) {}

    /** Returns a line for each pattern that is probably mistaken. */
    public List<String> warnings() {
        return Stream.of(included, excluded, limits.stream().map(Limit::groups).toList())
                .flatMap(List::stream)
                .flatMap(pattern -> pattern.warning().stream())
                .toList();
    }

    boolean covers(String group) {
        return GroupPattern.anyMatches(included, group) && !GroupPattern.anyMatches(excluded, group);
    }

    /** Returns the first limit in messages, and the first in time, whose patterns match. */
    LagLimit limit(String group) {
        return limits.stream()
                .filter(each -> each.groups().matches(group))
                .map(Limit::limit)
                .reduce(LagLimit.NONE, LagLimit::or);
    }
}
