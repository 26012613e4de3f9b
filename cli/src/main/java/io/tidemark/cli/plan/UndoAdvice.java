package io.tidemark.cli.plan;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.HistoryQuery;
import io.tidemark.client.RefusedException;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.time.Instant;

/** Reports with a plan if the change cannot be undone, and otherwise prints the undo command after the change. */
public final class UndoAdvice {

    /**
     * Positions between two waits for the history. A node records history in the background, and leaves a gap that
     * cannot be undone if it falls about 350,000 positions behind.
     */
    private static final int UNRECORDED_POSITIONS_MAX = 200_000;

    private final TidemarkClient client;
    private final Terminal terminal;
    private final Servers servers;
    private final boolean recorded;
    private long unrecorded;

    private UndoAdvice(TidemarkClient client, Terminal terminal, Servers servers, boolean recorded) {
        this.client = client;
        this.terminal = terminal;
        this.servers = servers;
        this.recorded = recorded;
    }

    /** Checks whether the cluster keeps history. A failing history is reported, and never prevents the change. */
    public static UndoAdvice read(TidemarkClient client, Terminal terminal, Servers servers, ChangePlan plan) {
        if (plan.isEmpty()) {
            return new UndoAdvice(client, terminal, servers, false);
        }
        try {
            readHistory(client, plan.moves().get(0).key());
        } catch (RefusedException e) {
            terminal.say("'tidemark undo' will not work for this change: " + e.getMessage());
            return new UndoAdvice(client, terminal, servers, false);
        } catch (TidemarkException e) {
            terminal.say("'tidemark undo' may not work for this change: " + e.getMessage());
        }
        return new UndoAdvice(client, terminal, servers, true);
    }

    /** Counts a batch of the change, and waits for the history if it may be far behind. A failure is reported, as in {@link #read}. */
    public void changed(PositionKey any, long positions) {
        unrecorded += positions;
        if (recorded && unrecorded >= UNRECORDED_POSITIONS_MAX) {
            unrecorded = 0;
            try {
                readHistory(client, any);
            } catch (TidemarkException e) {
                terminal.say("'tidemark undo' may not work for this change: " + e.getMessage());
            }
        }
    }

    /** Sends the cheapest read of the history. Like every such read, it waits for the history's queued writes. */
    private static void readHistory(TidemarkClient client, PositionKey key) throws TidemarkException {
        client.history()
                .events(HistoryQuery.ofGroup(RowKey.group(key.row()))
                        .ofTopic(RowKey.topic(key.row()))
                        .since(Instant.now())
                        .limit(1));
    }

    /** Prints the command that undoes the operation to which a revision belongs. */
    public void print(long revision) {
        if (recorded) {
            terminal.say("To undo: " + servers.command("undo", Long.toString(revision)));
        }
    }
}
