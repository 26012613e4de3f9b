package io.tidemark.cli.offset;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.file.Baseline;
import io.tidemark.cli.file.FileFormat;
import io.tidemark.cli.file.PositionFile;
import io.tidemark.cli.file.SpreadsheetNames;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.cli.plan.GroupSuggestion;
import io.tidemark.cli.plan.PresentOffsets;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.reset.PlannedMove;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Decides which of a file's positions an operator means: the edited ones of an export, and otherwise all. */
final class FileSelection {

    private final PositionFile file;
    private final Terminal terminal;
    private final PresentOffsets present;
    private final String clusterId;
    private boolean hasUsedEdits;

    /** @throws CommandFailedException if a spreadsheet has converted a group's name */
    FileSelection(PositionFile file, TidemarkClient client, Terminal terminal)
            throws TidemarkException, CommandFailedException {
        this.file = file;
        this.terminal = terminal;
        this.present = new PresentOffsets(client, terminal);
        this.clusterId = file.baseline() instanceof Baseline.None ? "" : present.clusterId();
        if (file.format() == FileFormat.csv && file.baseline() instanceof Baseline.None) {
            requireUnconvertedGroups(client);
        }
    }

    /**
     * Returns the moves to those of the selected positions that are meant, and reports what that leaves out.
     *
     * @throws CommandFailedException if the file is an export, but none of the selected positions was edited
     */
    List<PlannedMove> movesAmong(List<Position> selected, boolean wholeFile)
            throws CommandFailedException, TidemarkException {
        List<Position> edited = wholeFile
                ? selected
                : selected.stream()
                        .filter(position -> !file.baseline().isUntouched(clusterId, position))
                        .toList();
        if (edited.size() == selected.size()) {
            return withoutRetryRewinds(present.movesTo(selected));
        } else if (edited.isEmpty()) {
            throw new CommandFailedException(
                    ExitCode.FAILED,
                    "the file is an export, so only its edits count, but it has no edit that is valid and selected. Nothing was changed."
                            + " Check that your edits were saved to this file. To return to every offset in the file, add --whole-file.");
        }
        terminal.say("The file is an edited export. Using " + ChangePlan.count(edited.size(), "edited position")
                + ", and leaving out " + ChangePlan.count(selected.size() - edited.size(), "untouched position")
                + ". To use every offset in the file, add --whole-file.");
        hasUsedEdits = true;
        return present.movesTo(edited);
    }

    /** Whether {@link #movesAmong} has left out untouched positions. */
    boolean hasUsedEdits() {
        return hasUsedEdits;
    }

    /** The replay of a group's topics delivers each message, so a retry topic that went back with them would deliver some again. */
    private List<PlannedMove> withoutRetryRewinds(List<PlannedMove> moves) {
        Predicate<PlannedMove> isRewind =
                move -> move.isBackwards() && RowKey.isOfRetries(move.key().row());
        if (moves.stream().noneMatch(isRewind)) {
            return moves;
        }
        Set<String> withOwnTopics = moves.stream()
                .map(move -> move.key().row())
                .filter(row -> !RowKey.isOfRetries(row))
                .map(RowKey::group)
                .collect(Collectors.toSet());
        List<PlannedMove> kept = moves.stream()
                .filter(isRewind.and(move ->
                                withOwnTopics.contains(RowKey.group(move.key().row())))
                        .negate())
                .toList();
        if (kept.size() < moves.size()) {
            terminal.say("Left out, so that old retries do not come again: "
                    + ChangePlan.count(moves.size() - kept.size(), "position")
                    + " of retry and dead-letter topics. To move one back, name it with --topic.");
        }
        return kept;
    }

    /** Without checksums, only the cluster's groups show that a file's new group 7 was the group 007. */
    private void requireUnconvertedGroups(TidemarkClient client) throws TidemarkException, CommandFailedException {
        Set<String> numbers = file.positions().stream()
                .map(position -> position.key().row())
                .distinct()
                .map(RowKey::group)
                .filter(SpreadsheetNames::isNumber)
                .collect(Collectors.toSet());
        List<String> known = numbers.isEmpty() ? List.of() : GroupSuggestion.groups(client);
        for (String group : known) {
            Optional<String> converted = SpreadsheetNames.savedForms(group)
                    .filter(form -> numbers.contains(form) && !numbers.contains(group) && !known.contains(form))
                    .findFirst();
            if (converted.isPresent()) {
                throw new CommandFailedException(
                        ExitCode.FAILED,
                        "the file has the new group " + converted.get() + ", and not the existing group " + group + ": "
                                + SpreadsheetNames.ADVICE + ". Nothing was changed. If the new group is right, give it"
                                + " its first offset with 'tidemark offsets set'.");
            }
        }
    }

    /** Returns why the plan's moves may not all be edits, or "". */
    String objection(ChangePlan plan) throws TidemarkException {
        if (!(file.baseline() instanceof Baseline.UnknownEdits edits)
                || !edits.clusterId().equals(clusterId)) {
            return "";
        }
        List<PositionKey> outdated = new ArrayList<>();
        present.find(plan.moves().stream().map(PlannedMove::key).toList(), position -> {
            if (position.lastMove().filter(edits.written()::isBefore).isPresent()) {
                outdated.add(position.key());
            }
        });
        return outdated.isEmpty()
                ? ""
                : "the file does not show which offsets were edited, and offsets of "
                        + outdated.get(0).row() + " have moved since it was written. Make the edits in a CSV file"
                        + " from 'tidemark offsets export', or add --whole-file to use every offset in this file.";
    }
}
