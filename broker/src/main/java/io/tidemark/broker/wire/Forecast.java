package io.tidemark.broker.wire;

import java.util.List;
import org.jspecify.annotations.Nullable;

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
    /** Null if the member has not compared its table. */
    public final @Nullable RepeatCount repeats;
    /** Some of the groups that have positions which Tidemark cannot store. */
    public final List<String> skippedGroups;

    public Forecast(
            Outcome outcome,
            String kind,
            String cause,
            String remedy,
            String role,
            long token,
            long behindMillis,
            @Nullable RepeatCount repeats,
            List<String> skippedGroups) {
        this.outcome = outcome;
        this.kind = kind;
        this.cause = cause;
        this.remedy = remedy;
        this.role = role;
        this.token = token;
        this.behindMillis = behindMillis;
        this.repeats = repeats;
        this.skippedGroups = skippedGroups;
    }

    /** Returns this forecast with a cause that takes precedence. */
    public Forecast unprotected(String kind, String cause, String remedy) {
        return new Forecast(
                Outcome.UNPROTECTED, kind, cause, remedy, role, token, behindMillis, repeats, skippedGroups);
    }
}
