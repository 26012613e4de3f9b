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
