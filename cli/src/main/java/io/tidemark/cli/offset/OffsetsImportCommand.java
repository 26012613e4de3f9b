package io.tidemark.cli.offset;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.file.PositionFile;
import io.tidemark.cli.file.PositionFileReader;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.AffectedBrokers;
import io.tidemark.cli.plan.BatchedCommits;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.cli.plan.GroupSuggestion;
import io.tidemark.cli.plan.InvalidPositions;
import io.tidemark.cli.plan.OperationOptions;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.cli.plan.PositionChoice;
import io.tidemark.cli.plan.PresentOffsets;
import io.tidemark.cli.plan.QueueBounds;
import io.tidemark.cli.plan.ResetPickup;
import io.tidemark.cli.plan.UndoAdvice;
import io.tidemark.cli.plan.WaitingResets;
import io.tidemark.client.HistoryEvent.Kind;
import io.tidemark.client.Operation;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tidemark offsets import}. */
@Command(
        name = "import",
        description = {
            "Commits the offsets in a file.",
            "The file is a consumerOffset.json from Tidemark or a RocketMQ broker, or CSV with the "
                    + "header broker,topic,group,queueId,offset. The plan lists the positions that would move "
                    + "backwards and counts all changes. Offsets are committed in batches, each atomically. If "
                    + "interrupted, run it again to resume.",
            "Of an export, only the positions that you have edited are imported. On a broker with the "
                    + "broker plug-in, running consumers move to the imported offsets."
        },
        footerHeading = "%nExample:%n",
        footer = {
            "  tidemark offsets import consumerOffset.json --broker broker-b --execute",
            "  tidemark offsets import backup.json --group billing --reset --allow-backwards"
        })
final class OffsetsImportCommand implements Callable<Integer> {

    /** Maximum number of held positions listed in a message; a reset may have left thousands. */
    private static final int HELD_NAMED_MAX = 100;

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Parameters(paramLabel = "FILE", description = "The file to import, or - for standard input.")
    private Path path = Path.of("");

    @Option(
            names = {"-b", "--broker"},
            paramLabel = "BROKER",
            description = "The broker for a RocketMQ broker's file, and for CSV lines that name none. "
                    + "Default: the cluster's default broker.")
    private Optional<String> broker = Optional.empty();

    @Option(
            names = {"-g", "--group"},
            paramLabel = "GROUP",
            description = "Import only this group's positions.")
    private Optional<String> group = Optional.empty();

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "TOPIC",
            description = "Import only this topic's positions.")
    private Optional<String> topic = Optional.empty();

    @Option(
            names = "--reset",
            description =
                    "Record the import as a reset, which also replaces an earlier reset that no consumer has read yet.")
    private boolean reset;

    @Option(
            names = "--allow-backwards",
            description = "Also move positions back, so that their consumers read messages again.")
    private boolean allowBackwards;

    @Option(names = "--edited", description = "Accept a Tidemark file that was edited, and so fails its checksum.")
    private boolean edited;

    @Option(names = "--whole-file", description = "Also import the untouched positions of an export.")
    private boolean wholeFile;

    @Mixin
    private final InvalidPositions invalid = new InvalidPositions();

    @Mixin
    private final PlanOptions plans = new PlanOptions();

    @Mixin
    private final OperationOptions operations = new OperationOptions();

    OffsetsImportCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException, InterruptedException {
        servers.checkBroker(broker);
        PositionFileReader reader = new PositionFileReader(servers.defaultBroker());
        PositionFile file = edited ? reader.readEdited(path, broker.orElse("")) : reader.read(path, broker.orElse(""));
        file.messages(path).forEach(terminal::say);
        if (file.rejected().count() > 0) {
            terminal.say(
                    "Invalid entries, left out of the plan: " + file.rejected().count() + ".");
        }
        List<Position> selected = selected(file);
        try (TidemarkClient client = servers.client()) {
            PresentOffsets present = new PresentOffsets(client, terminal);
            FileSelection edits = new FileSelection(file, client, terminal);
            Operation operation = operations.start(client);
            Terminal explanations = operations.explanations(terminal);
            ChangePlan whole = ChangePlan.of(edits.movesAmong(selected, wholeFile));
            ChangePlan plan = whole.keeping(
                    invalid.filter(whole.moves(), file.toCheck(operation), reset ? Kind.RESET : Kind.IMPORT, terminal));
            if (broker.isEmpty() && !file.namesBrokers()) {
                ShadowCheck.require(plan.moves(), present, servers, false);
            }
            AffectedBrokers brokers = AffectedBrokers.read(
                    client,
                    file.toCheck(operation),
                    reset ? AffectedBrokers.Change.RESET : AffectedBrokers.Change.IMPORT,
                    plan);
            brokers.report(terminal, explanations);
            UndoAdvice undo = UndoAdvice.read(client, terminal, servers, plan);
            QueueBounds bounds = new QueueBounds(client, terminal, brokers, plan);
            plans.show(terminal, plan.within(bounds), reset || edits.hasUsedEdits() ? plan.moves() : plan.backwards());
            bounds.report(explanations);
            GroupSuggestion.offerForNew(client, terminal, plan, brokers);
            PlanOptions.requireNo(InvalidPositions.objection(brokers, plan), "Nothing");
            PlanOptions.requireNo(wholeFile ? "" : edits.objection(plan), "Nothing");
            PlanOptions.requireNo(objection(file, plan, client), "Nothing");
            return !plan.isEmpty() && plans.approves(terminal)
                    ? carryOut(plan, brokers, undo, client, operation)
                    : ExitCode.DONE;
        }
    }

    private List<Position> selected(PositionFile file) throws CommandFailedException {
        PositionChoice choice = new PositionChoice(group, topic, Optional.empty(), Set.of());
        if (choice.isAll()) {
            return file.positions();
        }
        List<Position> selected = file.positions().stream()
                .filter(position -> choice.matches(position.key()))
                .toList();
        if (selected.isEmpty()) {
            throw new CommandFailedException(
                    ExitCode.NOT_FOUND,
                    "the file has no position that matches"
                            + group.map(" --group "::concat).orElse("")
                            + topic.map(" --topic "::concat).orElse("")
                            + ". Nothing was changed. Check the spelling: names are case-sensitive.");
        }
        return selected;
    }

    private int carryOut(
            ChangePlan plan, AffectedBrokers brokers, UndoAdvice undo, TidemarkClient client, Operation operation)
            throws TidemarkException, CommandFailedException, InterruptedException {
        BatchedCommits.Result result = new BatchedCommits(client, terminal, operation, undo, reset, plans.result())
                .commit(plan.moves(), brokers);
        if (result.committed() > 0) {
            terminal.say("Committed " + ChangePlan.count(result.committed(), "position")
                    + ", the last of them at revision " + result.revision() + ".");
            brokers.reportHold(terminal);
            undo.print(result.revision());
            plans.result().awaited(ResetPickup.await(client, terminal, servers, brokers, plan));
        }
        if (result.overtaken() > 0) {
            terminal.say("Skipped " + ChangePlan.count(result.overtaken(), "position")
                    + ": consumers advanced past the file's offsets meanwhile. Run the command again to see which.");
        }
        return result.overtaken() == 0 ? ExitCode.DONE : ExitCode.FAILED;
    }

    /** Returns why the given options do not permit the import, or "". */
    private String objection(PositionFile file, ChangePlan plan, TidemarkClient client) throws TidemarkException {
        if (file.rejected().count() > 0 && !invalid.areSkipped()) {
            return "the file has invalid entries. Correct it, or add --skip-invalid.";
        }
        if (!plan.backwards().isEmpty() && !allowBackwards) {
            return "positions would move backwards, and their consumers would read messages again. Select "
                    + "fewer with --group or --topic, or add --allow-backwards.";
        }
        List<PositionKey> held = reset
                ? List.of()
                : new WaitingResets(client, terminal)
                        .among(plan).stream().sorted().toList();
        return held.isEmpty()
                ? ""
                : "a reset that no consumer has read yet holds " + ChangePlan.count(held.size(), "position") + ": "
                        + ChangePlan.names(held, HELD_NAMED_MAX)
                        + ". Add --reset to replace that reset with the file's offsets.";
    }
}
