package io.tidemark.scenarios.run;

import java.time.Duration;
import java.util.List;

/** The brokers that a scenario can compare. */
public enum BrokerKind {
    /** RocketMQ with its default settings for offsets. */
    STOCK("stock"),
    /** RocketMQ that writes the offsets of groups and delay levels every {@link #TUNED_INTERVAL}. */
    TUNED("tuned stock"),
    /** A stock broker with the plug-in. */
    PLUGIN("Tidemark"),
    /** A second stock broker, which shows the error of a measurement. */
    CONTROL("control");

    /** The columns of a table. */
    public static final List<BrokerKind> COMPARED = List.of(STOCK, TUNED, PLUGIN);

    public static final Duration TUNED_INTERVAL = Duration.ofMillis(100);

    private final String title;

    BrokerKind(String title) {
        this.title = title;
    }

    /** Returns the heading of this kind's column in a table. */
    public String title() {
        return title;
    }
}
