package io.tidemark.cli.history;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.GroupSuggestion;
import io.tidemark.client.History;
import io.tidemark.client.HistoryEvent;
import io.tidemark.client.HistoryQuery;
import io.tidemark.client.NoPermissionException;
import io.tidemark.client.RefusedException;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.PositionKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells the user when and by whom a missing group was deleted, and how to undo that. Prints only to standard error, and
 * never fails a command.
 */
public final class DeletedGroups {

    /** RocketMQ's tools delete a group on one broker after another, and each of those deletions has its own undo. */
    private static final Duration STEPS_DURATION_MAX = Duration.ofMinutes(10);

    private DeletedGroups() {}

    /** Suggests a similar name, and reports the group's deletion. Prints nothing if the group has positions, or if history does not know. */
    public static void report(Servers servers, Terminal terminal, String group) {
        try (TidemarkClient client = servers.client()) {
            GroupSuggestion.offer(client, terminal, group, Optional.empty());
            for (HistoryEvent deletion : client.history()
                    .events(HistoryQuery.ofGroup(group).deletions())
                    .items()) {
                terminal.say(describe(deletion, servers));
                reportEarlierSteps(client.history(), terminal, deletion);
            }
        } catch (RefusedException | NoPermissionException expected) {
            // The cluster or the account has no history, so the command's own message is all that is known.
        } catch (TidemarkException e) {
            terminal.say("Could not search the history for a deletion: " + e.getMessage());
        }
    }

    private static String describe(HistoryEvent deletion, Servers servers) {
        return "The group " + deletion.group() + " was deleted at " + deletion.time()
                + (deletion.account().isEmpty() ? "" : " by " + new FreeText(deletion.account()))
                + (deletion.address().isEmpty() ? "" : " from " + new FreeText(deletion.address()))
                + (deletion.account().isEmpty() && deletion.address().isEmpty() ? " on its broker" : "")
                + (deletion.reason().isEmpty() ? "" : " (reason: " + new FreeText(deletion.reason()) + ")")
                + (isUndoable(deletion)
                        ? ". To undo: " + servers.command("undo", Long.toString(deletion.revision()))
                        : ". Its offsets: " + servers.command("offsets", "history", "--group", deletion.group()));
    }

    private static boolean isUndoable(HistoryEvent event) {
        return event.kind() != HistoryEvent.Kind.REWIND && event.kind() != HistoryEvent.Kind.CLAIM;
    }

    /** Names the deletions that directly precede the last one, because its undo does not restore their positions. */
    private static void reportEarlierSteps(History history, Terminal terminal, HistoryEvent last)
            throws TidemarkException {
        List<HistoryEvent> events = history.events(HistoryQuery.ofGroup(last.group())
                        .since(last.time().minus(STEPS_DURATION_MAX))
                        .until(last.time()))
                .items();
        Set<PositionKey> deletedLast = events.stream()
                .filter(event -> event.revision() == last.revision())
                .flatMap(event -> event.changes().stream())
                .map(change -> change.key())
                .collect(Collectors.toSet());
        String revisions = events.stream()
                .filter(event ->
                        event.revision() < last.revision() && !event.changes().isEmpty())
                // A position that was deleted twice was in use in between, so the earlier deletion is unrelated.
                .takeWhile(event -> event.kind() == HistoryEvent.Kind.DELETE
                        && event.changes().stream().noneMatch(change -> deletedLast.contains(change.key())))
                .filter(event -> event.operation() == 0 || event.operation() != last.operation())
                .map(event -> Long.toString(event.revision()))
                .collect(Collectors.joining(", "));
        if (!revisions.isEmpty()) {
            terminal.say("Other positions of " + last.group()
                    + " were deleted shortly before. To restore them, also undo " + revisions + ".");
        }
    }
}
