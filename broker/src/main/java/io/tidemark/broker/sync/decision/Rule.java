package io.tidemark.broker.sync.decision;

import static io.tidemark.broker.sync.decision.Fact.ACCEPTED;
import static io.tidemark.broker.sync.decision.Fact.ANCESTOR;
import static io.tidemark.broker.sync.decision.Fact.BLANK;
import static io.tidemark.broker.sync.decision.Fact.EQUAL;
import static io.tidemark.broker.sync.decision.Fact.HELD;
import static io.tidemark.broker.sync.decision.Fact.HIGHER;
import static io.tidemark.broker.sync.decision.Fact.LACKS_REVISION;
import static io.tidemark.broker.sync.decision.Fact.MAY_BE_UNSENT;
import static io.tidemark.broker.sync.decision.Fact.MERGED;
import static io.tidemark.broker.sync.decision.Fact.MISSING;
import static io.tidemark.broker.sync.decision.Fact.MOVED;
import static io.tidemark.broker.sync.decision.Fact.OBSERVER;
import static io.tidemark.broker.sync.decision.Fact.OVERFLOWED;
import static io.tidemark.broker.sync.decision.Fact.RELEASED;
import static io.tidemark.broker.sync.decision.Fact.RESETS_INCLUDED;
import static io.tidemark.broker.sync.decision.Fact.RETRY;
import static io.tidemark.broker.sync.decision.Fact.SAME_LOG;
import static io.tidemark.broker.sync.decision.Fact.SAME_STAMP;
import static io.tidemark.broker.sync.decision.Fact.SAW_CHANGE;
import static io.tidemark.broker.sync.decision.Fact.SAW_RESET;
import static io.tidemark.broker.sync.decision.Fact.SERVED;
import static io.tidemark.broker.sync.decision.Fact.UNCLAIMED;
import static io.tidemark.broker.sync.decision.Fact.UNPROVEN;
import static io.tidemark.broker.sync.decision.Fact.UNSEEN;
import static io.tidemark.broker.sync.decision.Fact.UP_TO_DATE;
import static io.tidemark.broker.sync.decision.Fact.USABLE;

import java.util.Arrays;

/** The lines of the decision table, in order. docs/internals/broker-plugin.md has the same table with the reason for each line. */
public enum Rule {
    // A reset that Tidemark holds until a consumer has it.
    DROPPED(Difference.DOUBT, all(HELD), ACCEPTED),
    NEW_RESET(Difference.RESET, all(HELD, UNSEEN)),
    WAITING(Difference.RESET, all(HELD, EQUAL), UNPROVEN),
    BEYOND_LOG(Difference.DOUBT, all(HELD, EQUAL)),
    APPLIED_BEFORE(Difference.DOUBT, all(HELD, RETRY)),
    UNTRACKED(Difference.RESET, all(HELD, OVERFLOWED)),
    MISSED(Difference.RESET, all(HELD, SAW_RESET), SERVED, MOVED),
    BEFORE_RESET(Difference.RESET, all(HELD, ANCESTOR), MOVED),
    NEW_POSITION(Difference.RESET, all(HELD, MISSING, SAME_LOG, USABLE, RESETS_INCLUDED), MOVED),
    LOST_POSITION(Difference.RESET, all(HELD, MISSING, BLANK), MOVED, UNCLAIMED),
    IMPORTED_RESET(Difference.RESET, all(HELD, UNCLAIMED), MERGED, SERVED),
    LATER_RESET(Difference.RESET, all(HELD, LACKS_REVISION), SAME_STAMP, SERVED),
    FOLLOWED(Difference.DOUBT, all(HELD)),

    // The broker keeps its offset, whichever is later.
    SAME_OFFSET(Difference.NONE, all(EQUAL)),
    MOVED_HERE(Difference.DOUBT, all(MOVED)),
    NO_PROOF(Difference.DOUBT, all(UNPROVEN)),
    OBSERVED(Difference.DOUBT, all(OBSERVER)),

    // Tidemark's offset is higher.
    RELEASED_RESET(Difference.BEHIND, all(RELEASED)),
    IMPORT(Difference.BEHIND, all(MISSING, UNCLAIMED), MERGED),
    WITNESSED_PROGRESS(Difference.BEHIND, all(HIGHER, SAW_CHANGE)),
    PROGRESS(Difference.BEHIND, all(HIGHER, SAME_LOG, USABLE, RESETS_INCLUDED)),
    FILL(Difference.BEHIND, all(MISSING, BLANK, SAME_LOG)),
    UNORDERED(Difference.DOUBT, all(HIGHER)),

    // Tidemark's offset is lower, or it lacks the row.
    DESCENDED_RESET(Difference.RESET, all(SAME_LOG, ANCESTOR, RESETS_INCLUDED), SAME_STAMP, MAY_BE_UNSENT),
    WITNESSED_RESET(Difference.RESET, all(SAW_RESET), SAME_STAMP, MAY_BE_UNSENT),
    OWN_PROGRESS(Difference.AHEAD, all(SAME_STAMP)),
    UNSENT_PROGRESS(Difference.AHEAD, all(UP_TO_DATE, SAME_LOG, USABLE, RESETS_INCLUDED), SAW_RESET),
    WITNESSED_LEAD(Difference.AHEAD, all(UP_TO_DATE, SAW_CHANGE), SAW_RESET),
    UNKNOWN(Difference.DOUBT, all());

    private static final Rule[] IN_ORDER = values();

    final Difference difference;
    private final int required;
    private final int excluded;

    Rule(Difference difference, int required, Fact... unless) {
        this.difference = difference;
        this.required = required;
        this.excluded = all(unless);
    }

    static int all(Fact... facts) {
        return Arrays.stream(facts).mapToInt(fact -> fact.bit).sum();
    }

    /** Returns the first rule that applies. The last one always does. */
    static Rule first(int facts) {
        for (Rule rule : IN_ORDER) {
            if ((facts & rule.required) == rule.required && (facts & rule.excluded) == 0) {
                return rule;
            }
        }
        throw new AssertionError(facts);
    }
}
