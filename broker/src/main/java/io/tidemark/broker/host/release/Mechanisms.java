package io.tidemark.broker.host.release;

import io.tidemark.broker.wire.Forecast;
import java.io.IOException;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Which mechanisms run in this broker. One is off if its release should have a symbol, and lacks it. Immutable. */
public final class Mechanisms {
    /** From this release on, RocketMQ has all that the compiled code of its mechanisms uses. */
    private static final String LINKED_SINCE = "5.1.0";

    private static final int NAMED_MEMBERS_MAX = 3;

    private final Set<Mechanism> on = EnumSet.allOf(Mechanism.class);
    private final Set<Mechanism> off = EnumSet.noneOf(Mechanism.class);
    private final Set<String> missing = new TreeSet<>();
    private final RocketMqVersion version;

    public Mechanisms(RocketMqVersion version, boolean usesDledger) throws IOException {
        this.version = version;
        on.removeIf(mechanism -> !version.isAtLeast(mechanism.since));
        // DLedger serves only what the next leader has, so it has no survivors.
        on.removeAll(
                usesDledger ? EnumSet.of(Mechanism.SURVIVORS) : EnumSet.of(Mechanism.DLEDGER, Mechanism.QUEUE_REPAIR));
        for (Symbol symbol : Symbol.values()) {
            if (!symbol.exists() && symbol.isExpectedIn(version)) {
                lacks(symbol.mechanism, symbol.toString());
            }
        }
        if (version.isAtLeast(LINKED_SINCE)) {
            Links.findMissing((user, symbol) -> lacks(Mechanism.ofClass(user), symbol));
        }
        // Without one of these, any progress that the broker takes or publishes could skip a message.
        if (!Collections.disjoint(off, EnumSet.of(Mechanism.OFFSETS, Mechanism.DLEDGER, Mechanism.QUEUE_REPAIR))) {
            off.addAll(on);
        }
        on.removeAll(off);
    }

    private void lacks(Mechanism mechanism, String symbol) {
        if (on.contains(mechanism)) {
            off.add(mechanism);
            missing.add(symbol);
        }
    }

    public boolean isOn(Mechanism mechanism) {
        return on.contains(mechanism);
    }

    /** Returns which mechanisms are off and why, or "" if RocketMQ has all that is expected. */
    public String defect() {
        return off.isEmpty()
                ? ""
                : "RocketMQ " + version.name + " lacks "
                        + missing.stream().limit(NAMED_MEMBERS_MAX).collect(Collectors.joining(", "))
                        + (missing.size() > NAMED_MEMBERS_MAX ? " and more" : "")
                        + (on.isEmpty() ? ", so the plug-in is off." : ", so these mechanisms are off: " + off + ".");
    }

    /** Makes a defect the cause of a forecast. */
    public Forecast amend(Forecast forecast) {
        return off.isEmpty()
                ? forecast
                : forecast.unprotected(
                        "unsupported",
                        defect(),
                        "Update the plug-in's jar, or use a release of RocketMQ that it supports.");
    }

    /** Lists the mechanisms that run. */
    @Override
    public String toString() {
        return on.toString();
    }
}
