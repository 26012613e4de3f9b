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
import io.tidemark.cli.plan.ConsumerWarnings;
import io.tidemark.cli.plan.GroupSuggestion;
import io.tidemark.cli.plan.OperationOptions;
import io.tidemark.cli.plan.PlanCheck;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.cli.plan.PositionChoice;
import io.tidemark.cli.plan.PresentOffsets;
import io.tidemark.cli.plan.QueueBounds;
import io.tidemark.cli.plan.ResetPickup;
import io.tidemark.cli.plan.UndoAdvice;
import io.tidemark.cli.plan.WaitingResets;
import io.tidemark.client.HistoryEvent.Kind;
import io.tidemark.client.Objection;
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
import java.util.stream.Stream;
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
            "Of an export that you have edited, only the edited positions are imported. On a broker with the "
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

    private static final int LACKING_NAMED_MAX = 10;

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
            description = "Write the positions as 'offsets reset' does: replace an earlier reset, and hold them so that"
                    + " running consumers cannot overwrite them. Restart those consumers afterwards, unless their"
                    + " broker has the broker plug-in.")
    private boolean reset;

    @Option(
            names = "--allow-backwards",
            description = "Also move positions back, so that their consumers read messages again.")
    private boolean allowBackwards;

    @Option(names = "--edited", description = "Accept a Tidemark file that was edited, and so fails its checksum.")
    private boolean edited;

    @Option(names = "--whole-file", description = "Also import the untouched positions of an edited export.")
    private boolean wholeFile;

    @Option(
            names = "--skip-invalid",
            description =
                    "Skip invalid entries, and those whose broker, topic or queue the site lacks, and import the rest.")
    private boolean skipInvalid;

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
            List<Position> meant =
                    wholeFile ? selected : edits.among(selected, "To use every offset in the file, add --whole-file.");
            Operation operation = operations.start(client);
            ChangePlan whole = ChangePlan.of(present.movesTo(meant));
            ChangePlan plan = skipInvalid ? withoutLacking(whole, operation) : whole;
            if (broker.isEmpty() && !file.namesBrokers()) {
                ShadowCheck.warn(plan.moves(), present, terminal);
            }
            AffectedBrokers brokers = AffectedBrokers.read(
                    client, operation, reset ? AffectedBrokers.Change.RESET : AffectedBrokers.Change.IMPORT, plan);
            brokers.report(terminal);
            UndoAdvice undo = UndoAdvice.read(client, terminal, servers, plan);
            QueueBounds bounds = new QueueBounds(client, terminal, brokers, plan);
            plans.show(
                    terminal,
                    plan.within(bounds),
                    reset || meant.size() < selected.size() ? plan.moves() : plan.backwards());
            bounds.warn();
            new ConsumerWarnings(client, terminal, ConsumerWarnings.Connector.PLAIN).print(brokers, plan, false);
            GroupSuggestion.offerForNew(client, terminal, plan);
            boolean approved = plans.admits(terminal, objection(brokers), "Nothing")
                    && plans.admits(terminal, wholeFile ? "" : edits.objection(plan), "Nothing")
                    && plans.admits(terminal, objection(file, plan), "Nothing")
                    && !plan.isEmpty()
                    && plans.approves(terminal);
            return approved ? carryOut(plan, brokers, undo, client, operation) : ExitCode.DONE;
        }
    }

    private ChangePlan withoutLacking(ChangePlan plan, Operation operation) throws TidemarkException {
        List<PositionKey> lacking = PlanCheck.objection(operation, reset ? Kind.RESET : Kind.IMPORT, plan)
                .map(Objection::lacking)
                .orElse(List.of());
        if (lacking.isEmpty()) {
            return plan;
        }
        terminal.say("Left out, because the site lacks their broker, topic, queue or group: " + named(lacking) + ".");
        Set<PositionKey> leftOut = Set.copyOf(lacking);
        return ChangePlan.of(plan.moves().stream()
                .filter(move -> !leftOut.contains(move.key()))
                .toList());
    }

    private static String objection(AffectedBrokers brokers) {
        return brokers.lacking().isEmpty()
                ? brokers.objection()
                : brokers.objection() + ". To import the file without " + named(brokers.lacking())
                        + ", add --skip-invalid.";
    }

    private static String named(List<PositionKey> keys) {
        return ChangePlan.count(keys.size(), "position") + " (" + ChangePlan.names(keys, LACKING_NAMED_MAX) + ")";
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
        Set<PositionKey> waiting = reset ? Set.of() : new WaitingResets(client, terminal).among(plan, brokers);
        ChangePlan rest = ChangePlan.of(plan.moves().stream()
                .filter(move -> !waiting.contains(move.key()))
                .toList());
        BatchedCommits.Result result = new BatchedCommits(client, terminal, operation, undo, reset, plans.result())
                .commit(rest.moves(), brokers);
        if (result.committed() > 0) {
            terminal.say("Committed " + ChangePlan.count(result.committed(), "position")
                    + ", the last of them at revision " + result.revision() + ".");
            if (reset) {
                brokers.reportHold(terminal);
            }
            undo.print(result.revision());
            plans.result().awaited(ResetPickup.await(client, terminal, servers, brokers, rest));
        }
        if (result.overtaken() > 0) {
            terminal.say("Skipped " + ChangePlan.count(result.overtaken(), "position")
                    + ": consumers advanced past the file's offsets meanwhile. Run the command again to see which.");
        }
        List<PositionKey> held =
                Stream.concat(waiting.stream().sorted(), result.held().stream()).toList();
        if (!held.isEmpty()) {
            terminal.say("Skipped " + ChangePlan.count(held.size(), "position")
                    + " held by a reset that no consumer has read yet: "
                    + ChangePlan.names(held, HELD_NAMED_MAX)
                    + ". Add --reset to replace that reset with the file's offsets.");
        }
        return result.overtaken() == 0 && held.isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
    }

    /** Returns why the given options do not permit the import, or "". */
    private String objection(PositionFile file, ChangePlan plan) {
        if (file.rejected().count() > 0 && !skipInvalid) {
            return "the file has invalid entries. Correct it, or add --skip-invalid.";
        }
        if (!plan.backwards().isEmpty() && !allowBackwards) {
            return "positions would move backwards, and their consumers would read messages again. Select "
                    + "fewer with --group or --topic, or add --allow-backwards.";
        }
        return "";
    }
}
