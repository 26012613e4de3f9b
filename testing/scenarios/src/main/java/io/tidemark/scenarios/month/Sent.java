package io.tidemark.scenarios.month;

/** A message that a broker has stored. Its body says all that a listener must know. */
record Sent(Queue queue, int offset, String tag, Fate fate) {

    /** What listeners do with a message. */
    enum Fate {
        PLAIN,
        /** Each group fails it the first time that it sees it. */
        FLAKY,
        /** A concurrent push consumer always fails it, so it becomes a dead letter. */
        POISON
    }

    String body() {
        return queue + "@" + offset + " " + fate;
    }
}
