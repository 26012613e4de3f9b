package io.tidemark.testkit.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes the switch of a {@link NodeNetwork} silently drop some or all frames, as a pulled cable or a broken switch does, and
 * counts them. Several cuts may exist at once. The thread that created it owns it.
 */
public final class Cut implements AutoCloseable {

    /** The nftables table that {@link NodeNetwork} creates on its switch. */
    static final String TABLE = "bridge cuts";

    /**
     * One path through the switch: the ports by which a frame enters and leaves.
     *
     * @param only an nftables expression that narrows a cut to some of the frames, or ""
     */
    record Way(String in, String out, String only) {

        Way(String in, String out) {
            this(in, out, "");
        }
    }

    private static final int ALL = 100;

    private static final Pattern COUNTED = Pattern.compile("counter packets (\\d+)");

    private final String namespace;
    private final String chain;
    private final String summary;
    private boolean healed;
    private long passing;
    private long dropped;

    private Cut(String namespace, String chain, String summary) {
        this.namespace = namespace;
        this.chain = TABLE + " " + chain;
        this.summary = summary;
    }

    /**
     * Starts to drop frames on all paths at the same moment.
     *
     * @param namespace the switch's network namespace
     * @param chain a name that no other cut there has
     * @param percent the share of frames to drop, chosen at random
     * @param summary a description for reports
     */
    static Cut make(String namespace, String chain, List<Way> ways, int percent, String summary) {
        Cut cut = new Cut(namespace, chain, summary);
        List<String> lines = new ArrayList<>();
        lines.add("add chain %s { type filter hook forward priority 0; }".formatted(cut.chain));
        for (Way way : ways) {
            String matched = "add rule %s iifname %s oifname %s %s ".formatted(cut.chain, way.in, way.out, way.only);
            lines.add(matched + "counter");
            lines.add(matched + chosen(percent) + "counter drop");
        }
        NetworkCommand.nft(namespace, lines.toArray(String[]::new));
        return cut;
    }

    /** Returns the nftables expression that matches this percentage of frames. */
    static String chosen(int percent) {
        return percent == ALL ? "" : "numgen random mod %d < %d ".formatted(ALL, percent);
    }

    /** Stops dropping frames. A second call does nothing. */
    public void heal() {
        if (!healed) {
            count();
            NetworkCommand.nft(namespace, "flush chain " + chain, "delete chain " + chain);
            healed = true;
        }
    }

    /** Returns the number of frames dropped so far. */
    public long dropped() {
        count();
        return dropped;
    }

    /** Returns the number of frames seen so far, including the dropped ones. */
    public long passing() {
        count();
        return passing;
    }

    /** As {@link #heal}. */
    @Override
    public void close() {
        heal();
    }

    /** Returns what was cut, and how many frames were dropped. */
    @Override
    public String toString() {
        count();
        return "%s, %,d of %,d frames dropped".formatted(summary, dropped, passing);
    }

    private void count() {
        if (healed) {
            return;
        }
        Matcher counted = COUNTED.matcher(NetworkCommand.nft(namespace, "list chain " + chain));
        passing = 0;
        dropped = 0;
        while (counted.find()) {
            passing += Long.parseLong(counted.group(1));
            if (!counted.find()) {
                throw new IllegalStateException("a direction has no counter of dropped frames, in " + chain);
            }
            dropped += Long.parseLong(counted.group(1));
        }
    }
}
