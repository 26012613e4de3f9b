package io.tidemark.cli.plan;

import io.tidemark.advice.spelling.NearestName;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.GroupSummary;
import io.tidemark.client.NoPermissionException;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.RowKey;
import java.util.List;
import java.util.Optional;

/** Suggests the group or topic that a mistyped name probably means. */
public final class GroupSuggestion {
    /** More new rows are a migration, not a slip. */
    private static final int NEW_ROWS_MAX = 5;

    private GroupSuggestion() {}

    /** Prints a suggestion for each new row on a broker without the plug-in, whose names no node knows. A failed check prevents nothing. */
    public static void offerForNew(TidemarkClient client, Terminal terminal, ChangePlan plan, AffectedBrokers brokers) {
        List<String> rows = plan.moves().stream()
                .filter(move -> move.from() == null && !brokers.hasPlugin(move.key()))
                .map(move -> move.key().row())
                .distinct()
                .limit(NEW_ROWS_MAX + 1)
                .toList();
        if (rows.size() > NEW_ROWS_MAX) {
            return;
        }
        try {
            for (String row : rows) {
                offer(client, terminal, RowKey.group(row), Optional.of(RowKey.topic(row)));
            }
        } catch (TidemarkException e) {
            terminal.say("Could not check the names of the new positions: " + e.getMessage());
        }
    }

    /** Prints a suggestion if there is no such group or topic of it, but one with a similar name that the account may list. */
    public static void offer(TidemarkClient client, Terminal terminal, String name, Optional<String> topic)
            throws TidemarkException {
        List<String> groups = groups(client);
        if (!groups.contains(name)) {
            NearestName.likely(name, groups).ifPresent(meant -> terminal.say("Did you mean the group " + meant + "?"));
        } else if (topic.isPresent()) {
            List<String> topics = client.describeGroup(name).positions().stream()
                    .map(position -> RowKey.topic(position.key().row()))
                    .distinct()
                    .toList();
            NearestName.likely(topic.get(), topics)
                    .filter(meant -> !topics.contains(topic.get()))
                    .ifPresent(meant -> terminal.say("Did you mean the topic " + meant + "?"));
        }
    }

    /** Returns the cluster's groups, or none if the account may not list them. */
    public static List<String> groups(TidemarkClient client) throws TidemarkException {
        try {
            return client.listGroups().stream().map(GroupSummary::group).toList();
        } catch (NoPermissionException mayNotList) {
            return List.of();
        }
    }
}
