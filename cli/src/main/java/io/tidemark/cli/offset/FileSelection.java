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
import io.tidemark.client.GroupPosition;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.reset.PlannedMove;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.RowKey;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Decides which of a file's positions an operator means: the edited ones of an edited export, and otherwise all. */
final class FileSelection {

    private final PositionFile file;
    private final Terminal terminal;
    private final PresentOffsets present;
    private final String clusterId;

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
     * Returns those of the selected positions that are meant, and reports what that leaves out.
     *
     * @param toUseAll the sentence that says how to use the whole file
     * @throws CommandFailedException if the file was edited, but none of the selected positions
     */
    List<Position> among(List<Position> selected, String toUseAll) throws CommandFailedException {
        Predicate<Position> isUntouched = position -> file.baseline().isUntouched(clusterId, position);
        // A mistyped edit must not turn the import of one queue into a restore of all.
        if (file.rejected().count() == 0 && file.positions().stream().allMatch(isUntouched)) {
            return selected;
        }
        List<Position> edited = selected.stream().filter(isUntouched.negate()).toList();
        if (edited.size() == selected.size()) {
            return selected;
        }
        if (edited.isEmpty()) {
            throw new CommandFailedException(
                    ExitCode.FAILED,
                    "the file is an edited export, so only its edits count, but none of them is valid and selected."
                            + " Nothing was changed. " + toUseAll);
        }
        terminal.say("The file is an edited export. Using " + ChangePlan.count(edited.size(), "edited position")
                + ", and leaving out " + ChangePlan.count(selected.size() - edited.size(), "untouched position") + ". "
                + toUseAll);
        return edited;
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
        List<GroupPosition> outdated = present.find(
                plan.moves().stream().map(PlannedMove::key).toList(),
                position ->
                        position.lastMove().filter(edits.written()::isBefore).isPresent());
        return outdated.isEmpty()
                ? ""
                : "the file does not show which offsets were edited, and offsets of "
                        + outdated.get(0).key().row() + " have moved since it was written. Make the edits in a CSV file"
                        + " from 'tidemark offsets export', or add --whole-file to use every offset in this file.";
    }
}
