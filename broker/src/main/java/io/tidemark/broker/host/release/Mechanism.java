package io.tidemark.broker.host.release;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A part of the plug-in that needs symbols of RocketMQ. docs/reference/inside-the-broker.md lists them by release. */
public enum Mechanism {
    DLEDGER("DLedger", "4.5.2", "FollowerCopies"),
    QUEUE_REPAIR("queue repair", "5.2.0", "/dledger/"),
    SURVIVORS("survivors", "4.5.2", "Survivor"),
    DELAY_LEVELS("delay levels", "4.9.4", "DelayLevels"),
    POP_RETRIES("POP retries", "5.0.0", "PopRetries|Revive"),
    TIMERS("timers", "5.0.0", "/Timer"),
    REPORTS("lag", "4.5.2", "/reports/"),
    /** Offsets, resets and transaction checks. All other mechanisms depend on this one. */
    OFFSETS("offsets", "4.5.2", "");

    /** The first release in which the mechanism runs. */
    final String since;

    private final String label;
    private final Pattern classes;

    /** @param classes finds the paths of the mechanism's classes. The first mechanism that matches has the class */
    Mechanism(String label, String since, String classes) {
        this.label = label;
        this.since = since;
        this.classes = Pattern.compile(classes);
    }

    static Mechanism ofClass(String path) {
        return Stream.of(values())
                .filter(mechanism -> mechanism.classes.matcher(path).find())
                .findFirst()
                .orElse(OFFSETS);
    }

    @Override
    public String toString() {
        return label;
    }
}
