package io.tidemark.cli.plan;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Progress;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.HeldException;
import io.tidemark.client.OutcomeUnknownException;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Commits more positions than one log entry takes: in batches that are each committed whole or not at all, one after the
 * other. When one fails it says how far it came; whoever plans anew finds those positions as they should be.
 */
public final class BatchedCommits {

    /** A batch fits a log entry of 1 MiB however long its names are: a position takes less than 1,000 bytes. */
    static final int BATCH_POSITIONS_MAX = 1_000;

    private final TidemarkClient client;
    private final Terminal terminal;
    private final boolean reset;

    /** @param reset whether each batch is a reset, which overrides held positions and holds what it writes */
    public BatchedCommits(TidemarkClient client, Terminal terminal, boolean reset) {
        this.reset = reset;
        this.client = client;
        this.terminal = terminal;
    }

    /**
     * What became of the positions.
     *
     * @param committed how many were committed
     * @param revision the last batch's; 0 when there was none
     * @param overtaken how many were left alone, because their consumers have moved on beyond them
     * @param held those that were left alone, because they were reset and nobody has taken them over since
     */
    public record Result(int committed, long revision, int overtaken, List<PositionKey> held) {

        public Result {
            held = List.copyOf(held);
        }
    }

    /**
     * Carries out all moves, but those of held positions, and those that would take a position back by now and were not
     * planned to. The latter is judged right before each batch, since consumers may have moved on while the ones before
     * it were committed.
     *
     * @throws CommandFailedException some were committed, then it failed
     */
    public Result commit(List<PlannedMove> moves) throws TidemarkException, CommandFailedException {
        long revision = 0;
        int committed = 0;
        int done = 0;
        int batchPositions = BATCH_POSITIONS_MAX;
        List<PositionKey> held = new ArrayList<>();
        try (Progress progress = new Progress(terminal, "committing", moves.size())) {
            while (done < moves.size()) {
                List<PlannedMove> batch = moves.subList(done, Math.min(moves.size(), done + batchPositions));
                List<Position> wanted = asPlanned(batch);
                try {
                    if (!wanted.isEmpty()) {
                        revision = reset ? client.reset(wanted).revision() : client.commitByOperator(wanted);
                    }
                    committed += wanted.size();
                    batchPositions = Math.min(BATCH_POSITIONS_MAX, 2 * batchPositions);
                } catch (HeldException e) {
                    // No node says which of them it is, so they are sent in ever smaller batches until it is alone.
                    if (batch.size() > 1) {
                        batchPositions = batch.size() / 2;
                        continue;
                    }
                    held.add(batch.get(0).key());
                }
                done += batch.size();
                progress.advance(batch.size());
            }
            return new Result(committed, revision, done - committed - held.size(), held);
        } catch (TidemarkException e) {
            if (committed == 0) {
                throw e;
            }
            String unknown = e instanceof OutcomeUnknownException ? "; of the next ones it is not known" : "";
            throw new CommandFailedException(
                    e instanceof OutcomeUnknownException ? ExitCode.OUTCOME_UNKNOWN : ExitCode.FAILED,
                    String.format(
                            Locale.ROOT,
                            "%,d of %,d positions were committed%s, then it failed: %s. Run the same command again: it goes"
                                    + " on with the rest.",
                            committed,
                            moves.size(),
                            unknown,
                            e.getMessage()),
                    e);
        }
    }

    private List<Position> asPlanned(List<PlannedMove> batch) throws TidemarkException {
        List<Position> wanted = batch.stream().map(PlannedMove::wanted).toList();
        List<PlannedMove> present = new PresentOffsets(client, terminal).movesOfPart(wanted);
        return IntStream.range(0, batch.size())
                .filter(i -> batch.get(i).isBackwards() || !present.get(i).isBackwards())
                .mapToObj(wanted::get)
                .toList();
    }
}
