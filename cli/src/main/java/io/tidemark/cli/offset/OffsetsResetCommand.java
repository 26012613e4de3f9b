package io.tidemark.cli.offset;

import io.tidemark.cli.connect.BrokerAccess;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.history.IncompleteOption;
import io.tidemark.cli.history.PastOffsets;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.AffectedBrokers;
import io.tidemark.cli.plan.BatchedCommits;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.cli.plan.GroupSelection;
import io.tidemark.cli.plan.GroupSuggestion;
import io.tidemark.cli.plan.InvalidPositions;
import io.tidemark.cli.plan.OperationOptions;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.cli.plan.QueueBounds;
import io.tidemark.cli.plan.ResetPickup;
import io.tidemark.cli.plan.UndoAdvice;
import io.tidemark.client.HistoryEvent.Kind;
import io.tidemark.client.Operation;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.reset.Batches;
import io.tidemark.client.reset.PlannedMove;
import io.tidemark.core.protocol.CommitOffsetsBody;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tidemark offsets reset}. */
@Command(
        name = "reset",
        description = {
            "Moves a group's positions and holds them there.",
            "The reset is atomic. A position is held until a consumer reads it: until then, commits to "
                    + "it are rejected, so a running consumer cannot undo the reset. A broker that is attached through the broker"
                    + " plug-in passes the reset on to running consumers. The command waits up to 7 s, and says whether the reset was followed, is waiting or was lost, which is a failure."
                    + " The consumers of other brokers need a restart."
                    + " Moves all queues of a topic, or only those in --queue; --all-topics covers all topics. --match and --idle select several groups instead of --group.",
            "Without --broker, a reset reaches every broker that has the topic, or none. --to-offset and --shift then apply to the default broker, or else to the brokers that have a"
                    + " matching position. The other targets apply to all brokers. --to-datetime, --by-duration, --to-earliest and --to-latest ask the brokers,"
                    + " which must be attached through the broker plug-in. They also create the positions of a group that is new to --topic."
        },
        footerHeading = "%nExample:%n",
        footer = {
            "  tidemark offsets reset --group billing --topic orders --shift -1000 --execute",
            "  tidemark offsets reset --group billing --all-topics --as-of '90m ago'",
            "  tidemark offsets reset --group billing --topic orders --to-datetime 2026-12-01T14:00:00Z"
        })
final class OffsetsResetCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Mixin
    private final NameOptions names = new NameOptions();

    @Mixin
    private final QueueOption queues = new QueueOption();

    @Mixin
    private final AllBrokersOption allBrokers = new AllBrokersOption();

    @Option(
            names = "--all-topics",
            description = "All topics of the group. Its retry topics move only with --to-latest.")
    private boolean allTopics;

    @Option(
            names = "--all-groups",
            description =
                    "With --as-of: all groups of --topic or --broker. Over about 60,000 positions, the reset takes"
                            + " several batches, and one undo covers them all.")
    private boolean allGroups;

    @Option(names = "--whole-file", description = "With --from-file: also use the untouched positions of an export.")
    private boolean wholeFile;

    @Mixin
    private final InvalidPositions invalid = new InvalidPositions();

    @Mixin
    private final GroupSelection selection = new GroupSelection();

    @ArgGroup(multiplicity = "1", exclusive = true)
    private ResetTarget target = new ResetTarget();

    @Mixin
    private final PlanOptions plans = new PlanOptions();

    @Mixin
    private final OperationOptions operations = new OperationOptions();

    @Mixin
    private final IncompleteOption incomplete = new IncompleteOption();

    @Mixin
    private final BrokerAccess brokerAccess = new BrokerAccess();

    OffsetsResetCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException, InterruptedException {
        requireChoice();
        try (TidemarkClient client = servers.client()) {
            if (selection.isGiven()) {
                names.restrictTo(selection.toReset(client, terminal));
            }
            Optional<PastOffsets> past = target.asOf().isEmpty()
                    ? Optional.empty()
                    : Optional.of(PastOffsets.read(
                            client,
                            names.onAnyBroker(servers, queues),
                            target.asOf().get()));
            Operation operation = operations.start(client);
            Terminal explanations = operations.explanations(terminal);
            ResetMoves moves = new ResetMoves(client, terminal, servers, names, queues, operation, explanations);
            List<PlannedMove> all =
                    past.isPresent() ? moves.toPast(past.get()) : moves.to(target, allBrokers, brokerAccess, wholeFile);
            // A position whose offset does not change must be held too.
            ChangePlan plan = ChangePlan.ofEvery(invalid.filter(all, moves.toCheck(target), Kind.RESET, terminal));
            if (plan.isEmpty()) {
                if (names.group().isPresent()) {
                    GroupSuggestion.offer(client, terminal, names.group().get(), names.topic());
                }
                throw new CommandFailedException(
                        ExitCode.NOT_FOUND,
                        "there is no such position. 'tidemark groups describe' lists a group's positions. "
                                + "To create positions, use --topic with --to-earliest or --to-latest, or name them with --broker, --topic and --queue.");
            }
            queues.requireEachIn(plan);
            if (!hasSeveralGroups() && plan.moves().size() > CommitOffsetsBody.POSITIONS_MAX) {
                throw new CommandFailedException(
                        ExitCode.FAILED,
                        "a reset moves at most " + CommitOffsetsBody.POSITIONS_MAX
                                + " positions at once. Choose fewer with --group, --topic or --broker.");
            }
            AffectedBrokers brokers =
                    AffectedBrokers.read(client, moves.toCheck(target), AffectedBrokers.Change.RESET, plan);
            brokers.report(terminal, explanations);
            UndoAdvice undo = UndoAdvice.read(client, terminal, servers, plan);
            if (target.inQueue().isEmpty()) {
                QueueBounds bounds = new QueueBounds(client, terminal, brokers, plan);
                plans.show(terminal, plan.within(bounds), plan.moves());
                bounds.report(explanations);
            } else {
                plans.show(terminal, plan, plan.moves());
            }
            if (!plans.execute()) {
                target.variation()
                        .ifPresent(why ->
                                explanations.say("The targets of --execute may differ from this plan: " + why + "."));
            }
            PlanOptions.requireNo(InvalidPositions.objection(brokers, plan), "Nothing");
            PlanOptions.requireNo(
                    incomplete.objection(
                            terminal, past.map(PastOffsets::shortfall).orElse("")),
                    "Nothing");
            if (plans.approves(terminal)) {
                long revision = reset(client, operation, plan, brokers, undo);
                plans.result().applied(revision);
                terminal.say("Reset at revision " + revision + ".");
                brokers.reportHold(terminal);
                undo.print(revision);
                plans.result().awaited(ResetPickup.await(client, terminal, servers, brokers, plan));
            }
        }
        return ExitCode.DONE;
    }

    /** Returns the revision of the last batch. */
    private long reset(
            TidemarkClient client, Operation operation, ChangePlan plan, AffectedBrokers brokers, UndoAdvice undo)
            throws TidemarkException, CommandFailedException, InterruptedException {
        List<PlannedMove> moves = plan.moves();
        return hasSeveralGroups() && Batches.next(moves, 0, moves.size()).size() < moves.size()
                ? new BatchedCommits(client, terminal, operation, undo, true, plans.result())
                        .overwrite(moves, brokers)
                        .revision()
                : operation.reset(plan.wanted()).revision();
    }

    private boolean hasSeveralGroups() {
        return allGroups
                || selection.isGiven()
                || (target.toBookmark().isPresent() && names.group().isEmpty());
    }

    private void requireChoice() {
        names.require(!allTopics || names.topic().isEmpty(), "--topic and --all-topics are mutually exclusive");
        names.require(target.toOffset().orElse(0L) >= 0, "--to-offset is negative, expected 0 or more");
        if (selection.isGiven()) {
            names.require(names.group().isEmpty() && !allGroups, "--match and --idle replace --group and --all-groups");
            names.require(names.topic().isPresent() || allTopics, "--topic or --all-topics is missing");
        } else if (allGroups) {
            names.require(target.asOf().isPresent(), "--all-groups needs --as-of");
            names.require(names.group().isEmpty(), "--group and --all-groups are mutually exclusive");
            names.require(
                    names.topic().isPresent() || names.broker().isPresent(), "--all-groups needs --topic or --broker");
        } else if (target.fromFile().isEmpty() && target.toBookmark().isEmpty()) {
            names.require(names.group().isPresent() || target.asOf().isEmpty(), "--group or --all-groups is missing");
            names.requiredGroup();
            names.require(names.topic().isPresent() || allTopics, "--topic or --all-topics is missing");
        }
        names.require(!wholeFile || target.fromFile().isPresent(), "--whole-file needs --from-file");
        queues.requireTopic(names);
        allBrokers.requireOne(names);
    }
}
