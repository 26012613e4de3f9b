package io.tidemark.failover.history.broker;

import java.util.List;

/** A request about one broker, with the content of its response. Copies of a claim or a write are equal. */
public sealed interface Action {

    /** An action that changes nothing. Reads are recorded only if they succeed. */
    sealed interface Read extends Action {}

    /** An operator's action, which the watch must report. */
    sealed interface Change extends Action {

        /** Returns the row that it changes. */
        String row();
    }

    /** CLAIM_BROKER. */
    record Claim(long previousToken, long epoch, long session) implements Action {}

    /** WRITE_BROKER_OFFSETS that sets all its positions, and the claim's mark, to one offset. */
    record Write(long token, long sequence, long seen, long offset, List<Cell> cells) implements Action {

        public Write {
            cells = List.copyOf(cells);
        }
    }

    /** DESCRIBE_CLAIM; all fields are 0 if the broker has no claim. */
    record Describe(long token, long epoch, long session, long sequence, long mark) implements Read {}

    /**
     * One response to LIST_BROKER_OFFSETS.
     *
     * @param complete whether the broker has no other rows
     */
    record Listing(boolean complete, List<Row> rows) implements Read {

        public Listing {
            rows = List.copyOf(rows);
        }
    }

    /** WATCH_BROKER. */
    record Watch(long since, boolean relist, List<Row> rows) implements Read {

        public Watch {
            rows = List.copyOf(rows);
        }
    }

    /** RESET_OFFSETS that sets some queues of one row to one offset. */
    record Reset(String row, long offset, List<Integer> queueIds) implements Change {

        public Reset {
            queueIds = List.copyOf(queueIds);
        }
    }

    /**
     * DELETE_OFFSETS of one row.
     *
     * @param changed whether the response reported deleted positions
     */
    record Delete(String row, boolean changed) implements Change {}

    /**
     * CLONE_GROUP of the row {@code source} to {@code row}.
     *
     * @param changed whether the response reported written positions
     */
    record Clone(String source, String row, boolean changed) implements Change {}
}
