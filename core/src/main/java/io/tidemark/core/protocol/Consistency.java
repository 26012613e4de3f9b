package io.tidemark.core.protocol;

/** The consistency level of a read, sent in the ext field {@code consistency}. */
public enum Consistency {
    /** Sees every commit that was acknowledged before the read began, on any node. The default. */
    LINEARIZABLE("linearizable"),
    /**
     * Sees what the receiving node has applied so far. Works without a leader; the response is marked {@code stale}.
     */
    STALE("stale");

    private final String wireName;

    Consistency(String wireName) {
        this.wireName = wireName;
    }

    /**
     * Returns the level that a request asks for.
     *
     * @throws InvalidFieldException if the field has an unknown value
     */
    public static Consistency from(ExtFields fields) {
        String value = fields.get(FieldName.CONSISTENCY);
        if (value == null || value.equals(LINEARIZABLE.wireName)) {
            return LINEARIZABLE;
        }
        if (value.equals(STALE.wireName)) {
            return STALE;
        }
        throw InvalidFieldException.bad(FieldName.CONSISTENCY, value, "linearizable or stale");
    }

    /** Returns the ext fields for a request that has no other fields. They are empty for the default level. */
    public ExtFields toFields() {
        ExtFields.Builder fields = ExtFields.builder();
        addTo(fields);
        return fields.build();
    }

    /** Adds the field unless this is the default level. */
    void addTo(ExtFields.Builder fields) {
        if (this != LINEARIZABLE) {
            fields.add(FieldName.CONSISTENCY, wireName);
        }
    }
}
