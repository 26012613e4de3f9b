package io.tidemark.core.protocol;

import io.tidemark.core.codec.ByteWriter;

/**
 * The body of {@link RequestCode#COMMIT_IF}: positions with their offsets and conditions, in the sender's order. Names,
 * queue ids and offsets are not validated here.
 *
 * <pre>
 * uint8 version = 1
 * the positions and offsets as {@link CommitOffsetsBody} has them
 * for each position: varint condition + 3       0 ANY, 1 FORWARD, 2 ABSENT, otherwise the expected offset + 3
 * </pre>
 */
public final class ConditionalCommitBody {
    /*
     * COMMIT_IF commits all of its positions or none. The state machine checks the conditions when it applies the entry. If one fails, the
     * response is 4005 CONDITION_FAILED. A held position fails the request with HELD. A position may appear only once.
     *
     *     uint8   version = 1
     *             strings, rows, p positions and p offsets as in COMMIT_OFFSETS
     *       varint condition             p times
     *
     * - 0: nothing
     * - 1: that the position does not exist, or the new offset is not below the present one
     * - 2: that the position does not exist
     * - n + 3: that the present offset is n
     *
     * With takeOver=true and revision, the request ends holds. Each condition must then be the position's own offset, and the request has
     * no claim. The node ignores positions without a reset. It fails with CONDITION_FAILED if a reset has another offset, or came after
     * revision. Otherwise it proposes a release, and then the conditional commit.
     *
     * With takeOver=false, COMMIT_IF and COMMIT_OFFSETS fail with HELD even if a query has released the hold, until some commit of the
     * position has followed the reset. A node of 0.8.0 ignores both values.
     */

    /** The condition that the position does not exist. */
    public static final long ABSENT = -1;

    /** The condition that the commit does not move the position backwards. */
    public static final long FORWARD = -2;

    /** The condition that always holds. */
    public static final long ANY = -3;

    private static final int VERSION = 1;

    private final CommitOffsetsBody commits;
    private final long[] conditions;

    private ConditionalCommitBody(CommitOffsetsBody commits, long[] conditions) {
        this.commits = commits;
        this.conditions = conditions;
    }

    /**
     * Creates a body.
     *
     * @param conditions for each position, its expected offset, {@link #ABSENT}, {@link #FORWARD} or {@link #ANY}
     * @throws InvalidFieldException if a condition is invalid
     */
    public static ConditionalCommitBody of(CommitOffsetsBody commits, long[] conditions) {
        if (conditions.length != commits.positions().size()) {
            throw new IllegalArgumentException(
                    "positions=" + commits.positions().size() + " conditions=" + conditions.length);
        }
        for (int i = 0; i < conditions.length; i++) {
            requireCondition(i, conditions[i]);
        }
        return new ConditionalCommitBody(commits, conditions.clone());
    }

    /**
     * Decodes a body.
     *
     * @throws InvalidFieldException if the body is malformed or a condition is invalid
     */
    public static ConditionalCommitBody decode(byte[] bytes) {
        BodyReader in = new BodyReader(bytes);
        in.version(VERSION);
        CommitOffsetsBody commits = CommitOffsetsBody.readFrom(in);
        long[] conditions = new long[commits.positions().size()];
        for (int i = 0; i < conditions.length; i++) {
            conditions[i] = in.varint() + ANY;
            requireCondition(i, conditions[i]);
        }
        in.end();
        return new ConditionalCommitBody(commits, conditions);
    }

    private static void requireCondition(int i, long condition) {
        if (condition < ANY) {
            throw InvalidFieldException.bad(
                    FieldName.ofPosition(i, "condition"),
                    Long.toString(condition),
                    "an offset of 0 or more, -1 (absent), -2 (forward) or -3 (any)");
        }
    }

    public byte[] encode() {
        ByteWriter out = new ByteWriter(commits.positions().expectedBytes(10));
        out.u8(VERSION);
        commits.writeTo(out);
        for (long condition : conditions) {
            out.varint(condition - ANY);
        }
        return out.take();
    }

    /** Returns the positions and their new offsets. */
    public CommitOffsetsBody commits() {
        return commits;
    }

    /** Returns the condition of the i-th position. */
    public long condition(int i) {
        return conditions[i];
    }
}
