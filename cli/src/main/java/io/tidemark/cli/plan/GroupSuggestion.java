package io.tidemark.cli.plan;

import io.tidemark.cli.output.Terminal;
import io.tidemark.client.GroupSummary;
import io.tidemark.client.NoPermissionException;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.spelling.NearestName;
import java.util.List;
import java.util.Optional;

/** Suggests the group or topic that a mistyped name probably means. */
public final class GroupSuggestion {
    private GroupSuggestion() {}

    /** Prints a suggestion if there is no such group or topic of it, but one with a similar name that the account may list. */
    public static void offer(TidemarkClient client, Terminal terminal, String name, Optional<String> topic)
            throws TidemarkException {
        List<String> groups;
        try {
            groups = client.listGroups().stream().map(GroupSummary::group).toList();
        } catch (NoPermissionException mayNotList) {
            return;
        }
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
}
