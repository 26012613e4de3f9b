package io.tidemark.cli.plan;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Progress;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.BrokerStatus;
import io.tidemark.client.Operation;
import io.tidemark.client.OutcomeUnknownException;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.reset.Batches;
import io.tidemark.client.reset.PlannedMove;
import io.tidemark.client.reset.Resets;
import io.tidemark.core.offset.Position;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Commits more positions than fit one log entry, in sequential atomic batches. A failure reports how many were
 * committed, and a second run plans only the rest.
 */
public final class BatchedCommits {

    private final TidemarkClient client;
    private final Terminal terminal;
    private final Operation operation;
    private final UndoAdvice undo;
    private final boolean reset;
    private final ChangeResult result;

    /** @param reset whether the history records each batch as a reset, and not as an import */
    public BatchedCommits(
            TidemarkClient client,
            Terminal terminal,
            Operation operation,
            UndoAdvice undo,
            boolean reset,
            ChangeResult result) {
        this.result = result;
        this.operation = operation;
        this.undo = undo;
        this.reset = reset;
        this.client = client;
        this.terminal = terminal;
    }

    /**
     * The result of all batches.
     *
     * @param committed how many were committed
     * @param revision the last batch's revision, or 0 if there was none
     * @param overtaken how many were skipped because their consumers had advanced past them
     */
    public record Result(int committed, long revision, int overtaken) {}

    /**
     * Commits the moves. Skips positions that would now move backwards although the plan did not
     * show that. The second check runs right before each batch, because consumers may advance during earlier batches.
     *
     * @throws CommandFailedException if a batch fails after others were committed, or an attached broker does not
     *     confirm the changes
     */
    public Result commit(List<PlannedMove> moves, AffectedBrokers brokers)
            throws TidemarkException, CommandFailedException, InterruptedException {
        return commit(moves, brokers, true);
    }

    /** As {@link #commit}, but also moves the positions whose consumers have advanced since the plan. */
    public Result overwrite(List<PlannedMove> moves, AffectedBrokers brokers)
            throws TidemarkException, CommandFailedException, InterruptedException {
        return commit(moves, brokers, false);
    }

    private Result commit(List<PlannedMove> moves, AffectedBrokers brokers, boolean skipOvertaken)
            throws TidemarkException, CommandFailedException, InterruptedException {

        long revision = 0;
        int committed = 0;
        int done = 0;

        Set<String> attached = brokers.attachedNames();
        long startNanos = System.nanoTime();

        try (Progress progress = new Progress(terminal, "committing", moves.size())) {
            while (done < moves.size()) {
                Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
                int positions = Batches.importPositions(committed, elapsed);
                if (!attached.isEmpty()) {
                    positions = Math.min(positions, BrokerBacklog.BATCH_POSITIONS_MAX);
                    awaitBrokers(attached, committed, moves.size(), revision);
                }
                List<PlannedMove> batch = Batches.next(moves, done, positions);
                List<Position> wanted = skipOvertaken
                        ? asPlanned(batch)
                        : batch.stream().map(PlannedMove::wanted).toList();
                if (!wanted.isEmpty()) {
                    revision = reset ? operation.reset(wanted).revision() : operation.importPositions(wanted);
                    result.applied(wanted.stream().map(Position::key), revision);
                }
                undo.changed(batch.get(0).key(), wanted.size());
                committed += wanted.size();
                done += batch.size();
                progress.advance(batch.size());
            }
            return new Result(committed, revision, moves.size() - committed);
        } catch (TidemarkException e) {
            if (committed == 0) {
                throw e;
            }
            undo.print(revision);
            throw partialFailure(committed, moves.size(), e);
        }
    }

    /** Returns the error for a batch that failed after other batches were committed. */
    public static CommandFailedException partialFailure(int committed, int total, TidemarkException cause) {
        boolean unknown = cause instanceof OutcomeUnknownException;
        return new CommandFailedException(
                unknown ? ExitCode.OUTCOME_UNKNOWN : ExitCode.FAILED,
                String.format(
                        Locale.ROOT,
                        "%,d of %,d positions were committed%s before a failure: %s. Run the same "
                                + "command again to commit the rest.",
                        committed,
                        total,
                        unknown ? " (the outcome of the next batch is unknown)" : "",
                        cause.getMessage()),
                cause);
    }

    private void awaitBrokers(Set<String> names, int committed, int total, long revision)
            throws TidemarkException, CommandFailedException, InterruptedException {
        Optional<BrokerStatus> behind = BrokerBacklog.awaitSpace(client, names, BrokerBacklog.TIMEOUT);
        if (behind.isEmpty()) {
            return;
        }
        if (committed > 0) {
            undo.print(revision);
        }
        BrokerStatus broker = behind.get();
        throw new CommandFailedException(
                ExitCode.FAILED,
                String.format(
                        Locale.ROOT,
                        "%,d of %,d positions were committed, but broker %s still has %,d unconfirmed changes after %d s."
                                + " Check its plug-in's log, then run the same command again to commit the rest.",
                        committed,
                        total,
                        broker.name(),
                        broker.unseenChanges(),
                        BrokerBacklog.TIMEOUT.toSeconds()));
    }

    private List<Position> asPlanned(List<PlannedMove> batch) throws TidemarkException {
        List<PlannedMove> present = new Resets(client).fromPresent(batch, any -> {});
        List<Position> wanted = new ArrayList<>(batch.size());
        for (int i = 0; i < batch.size(); i++) {
            if (batch.get(i).isBackwards() || !present.get(i).isBackwards()) {
                wanted.add(batch.get(i).wanted());
            }
        }
        return wanted;
    }
}
