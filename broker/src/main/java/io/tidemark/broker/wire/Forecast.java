package io.tidemark.broker.wire;

import java.util.List;
import java.util.Map;

/** What one member of a broker expects: a slave of its promotion, and a master of its restart. Immutable. */
public final class Forecast {
    /** Stands for a figure that is not known. */
    public static final long NO_FIGURE = -1;

    public enum Outcome {
        PROTECTED,
        UNPROTECTED,
        UNKNOWN
    }

    public final Outcome outcome;
    /** Names the cause, such as "lagging". It is "" for a protected member, and so are the cause and the remedy. */
    public final String kind;

    public final String cause;
    public final String remedy;
    /** "master", "slave", "acting-master" or "starting". */
    public final String role;
    /** The token of the claim that the member holds, or 0. */
    public final long token;
    /** For how long a slave's standby state has lacked a change that Tidemark has. */
    public final long behindMillis;
    /** The messages that newly started consumers would repeat from the member's own offsets. */
    public final long repeatsWithout;
    /** The same in full mode. */
    public final long repeatsWith;
    /** Some of the groups that have positions which Tidemark cannot store. */
    public final List<String> skippedGroups;

    /** The shares of {@link #repeatsWithout}, by group. */
    public final Map<String, Long> repeatsByGroup;

    public Forecast(
            Outcome outcome,
            String kind,
            String cause,
            String remedy,
            String role,
            long token,
            long behindMillis,
            long repeatsWithout,
            long repeatsWith,
            List<String> skippedGroups,
            Map<String, Long> repeatsByGroup) {
        this.outcome = outcome;
        this.kind = kind;
        this.cause = cause;
        this.remedy = remedy;
        this.role = role;
        this.token = token;
        this.behindMillis = behindMillis;
        this.repeatsWithout = repeatsWithout;
        this.repeatsWith = repeatsWith;
        this.skippedGroups = skippedGroups;
        this.repeatsByGroup = repeatsByGroup;
    }

    /** Returns this forecast with a cause that takes precedence. */
    public Forecast unprotected(String kind, String cause, String remedy) {
        return new Forecast(
                Outcome.UNPROTECTED,
                kind,
                cause,
                remedy,
                role,
                token,
                behindMillis,
                repeatsWithout,
                repeatsWith,
                skippedGroups,
                repeatsByGroup);
    }
}
