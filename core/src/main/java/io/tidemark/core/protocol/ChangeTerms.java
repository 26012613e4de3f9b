package io.tidemark.core.protocol;

import java.util.Locale;
import java.util.stream.Stream;

/**
 * What an operator means by a change, beyond its positions. A node checks the change against these fields, and does not store them.
 *
 * @param queueIfAbsent whether the change may wait for a broker that is not attached
 * @param riskSkipsOrRepeats whether the change may move a group whose connected consumers cannot follow it exactly
 * @param asOfMillis when the new offsets were the group's, in milliseconds since the epoch; 0 if they are not from the past
 * @param sourceGroup the group that a clone copies, or ""
 */
public record ChangeTerms(
        boolean queueIfAbsent, boolean riskSkipsOrRepeats, Reach reach, long asOfMillis, String sourceGroup) {

    /** The terms of a request that has none of the fields. */
    public static final ChangeTerms NONE = new ChangeTerms(false, false, Reach.UNSTATED, 0, "");

    /** The brokers that a change must reach, or else none. */
    public enum Reach {
        /** {@link #POSITIONS}, unless the request selects rows on all brokers. */
        UNSTATED,
        /** Those of its positions. */
        POSITIONS,
        /** Each that has one of its topics. */
        TOPICS,
        /** As {@link #TOPICS}, and each that one of its groups is connected to. */
        GROUPS;

        /** Returns whether the change must reach brokers that it does not name. */
        public boolean isWhole() {
            return this == TOPICS || this == GROUPS;
        }

        private String token() {
            return this == UNSTATED ? "" : name().toLowerCase(Locale.ROOT);
        }
    }

    /** @throws InvalidFieldException if a field is invalid */
    static ChangeTerms from(ExtFields fields) {
        String reach = fields.getOr(FieldName.REACH, "");
        return new ChangeTerms(
                fields.flag(FieldName.QUEUE_IF_ABSENT),
                fields.flag(FieldName.RISK_SKIPS_OR_REPEATS),
                Stream.of(Reach.values())
                        .filter(known -> known.token().equals(reach))
                        .findFirst()
                        .orElseThrow(
                                () -> InvalidFieldException.bad(FieldName.REACH, reach, "positions, topics or groups")),
                fields.nonNegativeOr(FieldName.OFFSETS_AS_OF, 0),
                fields.getOr(FieldName.SOURCE_GROUP, ""));
    }

    public ChangeTerms queued() {
        return new ChangeTerms(true, riskSkipsOrRepeats, reach, asOfMillis, sourceGroup);
    }

    public ChangeTerms risking() {
        return new ChangeTerms(queueIfAbsent, true, reach, asOfMillis, sourceGroup);
    }

    public ChangeTerms reaching(Reach brokers) {
        return new ChangeTerms(queueIfAbsent, riskSkipsOrRepeats, brokers, asOfMillis, sourceGroup);
    }

    public ChangeTerms asOf(long millis) {
        return new ChangeTerms(queueIfAbsent, riskSkipsOrRepeats, reach, millis, sourceGroup);
    }

    public ChangeTerms copying(String group) {
        return new ChangeTerms(queueIfAbsent, riskSkipsOrRepeats, reach, asOfMillis, group);
    }

    ExtFields.Builder addTo(ExtFields.Builder fields) {
        return fields.addUnlessEmpty(FieldName.QUEUE_IF_ABSENT, queueIfAbsent ? "true" : "")
                .addUnlessEmpty(FieldName.RISK_SKIPS_OR_REPEATS, riskSkipsOrRepeats ? "true" : "")
                .addUnlessEmpty(FieldName.REACH, reach.token())
                .addUnless(FieldName.OFFSETS_AS_OF, asOfMillis, 0)
                .addUnlessEmpty(FieldName.SOURCE_GROUP, sourceGroup);
    }
}
