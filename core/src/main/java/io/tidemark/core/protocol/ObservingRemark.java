package io.tidemark.core.protocol;

import java.util.List;

/** The reason for rejecting a change of observing brokers. A node's response and a command's plan share this text. */
public final class ObservingRemark {

    private static final int NAMED_MAX = 10;

    private ObservingRemark() {}

    /** Returns the cause and the remedy for at least one broker, given by the names that clients see. */
    public static String of(List<String> brokers) {
        if (brokers.size() == 1) {
            return brokers.get(0) + " runs with tidemarkMode=observe, so it takes no changes from Tidemark."
                    + " Use mqadmin on the broker, or set tidemarkMode=full and restart it";
        }
        int named = Math.min(brokers.size(), NAMED_MAX);
        return String.join(", ", brokers.subList(0, named))
                + (named < brokers.size() ? " and " + (brokers.size() - named) + " more" : "")
                + " run with tidemarkMode=observe, so they take no changes from Tidemark."
                + " Use mqadmin on those brokers, or set tidemarkMode=full and restart them";
    }
}
