package io.tidemark.broker.sync;

import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.lineage.Checkpoint;
import io.tidemark.broker.sync.lineage.DeletedTopics;
import io.tidemark.broker.sync.lineage.Lineage;
import io.tidemark.broker.sync.lineage.OwnProgress;
import io.tidemark.broker.sync.lineage.Stamps;
import io.tidemark.broker.sync.lineage.TableState;
import io.tidemark.broker.sync.lineage.Version;
import io.tidemark.broker.sync.term.Context;
import io.tidemark.broker.wire.MasterClaim;
import io.tidemark.broker.wire.Row;
import java.util.List;

/**
 * Stages the inputs of a decision directly. Tidemark's offsets have the version 2:20, descend from 1:10 and 9:5, have the stamp 7, and
 * have seen the revision 10. The broker's log ends at 1,000.
 */
public abstract class RulesFixture extends TermFixture {
    public final FakeBroker broker = new FakeBroker();
    public Context context = contextOf(broker, tidemark, environment, log);

    public static Lineage lineage(long branch, long mark, long stamp, Checkpoint... checkpoints) {
        List<Version> versions = List.of(new Version(branch, mark), new Version(1, 10), new Version(9, 5));
        return new Lineage(
                "east",
                1,
                0,
                10,
                false,
                List.of(checkpoints),
                versions,
                OwnProgress.NONE,
                new Stamps(bucket -> stamp),
                DeletedTopics.NONE,
                0,
                true,
                List.of());
    }

    public static MasterClaim claim(long token, long mark, String lineage) {
        return new MasterClaim(token, 0, 1, mark, 0, mark, 0, 900, 0, "other:10911", false, lineage);
    }

    /** Returns a claim whose offsets the broker's log proves up to 900, up to 500, or not at all. */
    public static MasterClaim claim(Evidence.Log log) {
        return switch (log) {
            case SAME -> claim(1, 20, lineage(2, 20, 7, new Checkpoint(900, 1)).format());
            case SHORT ->
                claim(
                        1,
                        20,
                        lineage(2, 20, 7, new Checkpoint(2_000, 1), new Checkpoint(500, 1))
                                .format());
            case OTHER -> claim(1, 20, lineage(2, 20, 7, new Checkpoint(900, 2)).format());
            case UNKNOWN -> claim(1, 20, "");
            case UNCLAIMED -> claim(1, 0, "");
        };
    }

    /**
     * Parses a table's row: its version as BRANCH:MARK, and then any of these words.
     *
     * <ul>
     *   <li>{@code same}: it has Tidemark's stamps; otherwise they are 8
     *   <li>{@code sent}: its last reset was at 1:10; otherwise at its own version
     *   <li>{@code seen}: it has seen the revision 10; otherwise 5
     *   <li>{@code lost}, {@code detached}, {@code slave}: its flags
     *   <li>{@code replaced}: it is untrusted; {@code unmerged}: it was never merged
     * </ul>
     */
    public TableState table(String text) {
        List<String> words = List.of(text.split("[ :]+"));
        Version version = new Version(Long.parseLong(words.get(0)), Long.parseLong(words.get(1)));
        long flags = (words.contains("lost") ? TableState.LOST : 0)
                | (words.contains("detached") ? TableState.DETACHED : 0)
                | (words.contains("slave") ? TableState.CHANGED_ON_SLAVE : 0);
        return new TableState(
                version,
                !words.contains("unmerged"),
                words.contains("replaced") ? 0 : context.store.record.id(),
                words.contains("seen") ? 10 : 5,
                flags,
                new Stamps(bucket -> words.contains("same") ? 7 : 8),
                words.contains("sent") ? new Version(1, 10) : version);
    }

    public Evidence evidence(MasterClaim claim, String table) {
        TableState own = table(table);
        return new Evidence(broker, context.store.record, claim, own, own.merged, broker.end, broker.mode, List.of());
    }

    public static Row row(String name, long offset, boolean held) {
        return new Row(name, false, new int[] {0}, new long[] {offset}, new boolean[] {held});
    }

    public static String text(Version version) {
        return version.branch + ":" + version.mark;
    }
}
