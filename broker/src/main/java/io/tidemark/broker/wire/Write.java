package io.tidemark.broker.wire;

import java.util.List;

/** One atomic write by a broker's master. */
public class Write {
    /** Token of the writer's claim. */
    public final long token;

    /** Sequence number, greater than that of any earlier write under the token. */
    public final long sequence;

    /** Revision up to which the writer has applied the watched changes. */
    public final long seen;

    /** Position in the broker's commit log up to which the offsets depend on that log. */
    public final long logPosition;

    /** Mark that dates the positions; 0 for none. */
    public final long mark;

    /** Number of the broker's positions that Tidemark rejected. Stored only with a mark. */
    public final long skipped;

    /** Text that replaces the claim's {@link MasterClaim#lineage}; "" for none. */
    public final String lineage;
    /** The rows to write; may be empty. */
    public final List<Row> rows;

    /** Whether the node may delay the write by a few milliseconds, to replicate it with those of other brokers. */
    public final boolean mayWait;

    public Write(
            long token,
            long sequence,
            long seen,
            long logPosition,
            long mark,
            long skipped,
            String lineage,
            List<Row> rows,
            boolean mayWait) {
        this.mayWait = mayWait;
        this.token = token;
        this.sequence = sequence;
        this.seen = seen;
        this.logPosition = logPosition;
        this.mark = mark;
        this.skipped = skipped;
        this.lineage = lineage;
        this.rows = rows;
    }

    /** A write for which synchronous commits wait. It asks the node to confirm that no row was dropped. */
    public static final class Awaited extends Write {
        public Awaited(Write of) {
            super(of.token, of.sequence, of.seen, of.logPosition, of.mark, of.skipped, of.lineage, of.rows, false);
        }
    }

    /** The write of an admin tool's change, which may not wait. */
    public static final class ByAdmin extends Write {
        public final AdminCommand command;

        /** The broker's offsets just before the command changed them. */
        public final List<Row> previous;

        public ByAdmin(Write of, AdminCommand command, List<Row> previous) {
            super(of.token, of.sequence, of.seen, of.logPosition, of.mark, of.skipped, of.lineage, of.rows, false);
            this.command = command;
            this.previous = previous;
        }
    }
}
