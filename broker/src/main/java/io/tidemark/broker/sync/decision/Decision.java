package io.tidemark.broker.sync.decision;

import io.tidemark.broker.sync.report.Invariant;
import org.jspecify.annotations.Nullable;

/**
 * What a broker does with the offset that Tidemark has for a position. It takes an offset only with proof that the offset refers to its
 * log, and is later than its own. Immutable.
 */
public final class Decision {
    /** The facts that make a broker keep an offset, but say nothing about which one is later. */
    private static final int VETOES = Rule.all(Fact.MOVED, Fact.UNPROVEN, Fact.OBSERVER);

    public final Facts facts;

    /** Why the broker takes the offset or keeps its own. */
    public final Rule rule;

    /** How the two offsets relate, even if the broker does not take the later one. */
    public final Difference difference;

    private Decision(Facts facts, Rule rule, Difference difference) {
        this.facts = facts;
        this.rule = rule;
        this.difference = difference;
    }

    /** Decides a position. This pure function is the only one that does. */
    public static Decision of(Facts facts) {
        Invariant.check(Facts.arePossible(facts.bits), "a position's facts do not contradict each other");
        Rule rule = Rule.first(facts.bits);
        return new Decision(
                facts, rule, facts.has(Fact.HELD) ? rule.difference : Rule.first(facts.bits & ~VETOES).difference);
    }

    /** Whether the broker takes Tidemark's offset or delete. */
    public boolean isTaken() {
        return rule.difference.isLater();
    }

    /** Returns the offset to take, or null if there is none. */
    public @Nullable Long offset() {
        return isTaken() ? facts.offset : null;
    }
}
