package io.tidemark.core.protocol;

/**
 * The optional fields with which an operator's change describes itself for the history and the audit log. The node adds
 * the account and the address.
 *
 * @param reason why the change is made; any text of up to {@link #REASON_LENGTH_MAX} code points
 * @param operation a random number above 0 that all requests of one operation share, or 0
 * @param imported whether a {@link RequestCode#COMMIT_OFFSETS} by an operator is part of an import
 * @param undoes the revision that a {@link RequestCode#RESTORE_OFFSETS} undoes, or 0
 */
public record AuthorHeader(String reason, long operation, boolean imported, long undoes, ChangeTerms terms) {
    /*
     * An operator's change is stored with its kind, the sender's account and IP address, and these optional fields. The changes are 207,
     * 215, 222, 314, 11001 with byOperator, 11011 to 11013, 11020, 11026, 11030 to 11032 and 11038.
     *
     * - reason: why the change is made: any text of up to 256 Unicode code points
     * - operation: a random number above 0 that all requests of one command share, so that they can be undone together
     * - kind: import, in a request 11001 that is part of an import
     * - undoes: in request 11030, the revision that it undoes
     *
     * The reason of a membership change, a leadership transfer or an upgrade (11004 to 11008, 11018) reaches only the audit log.
     */

    public static final int REASON_LENGTH_MAX = 256;

    /** The header of a request that has none of the fields. */
    public static final AuthorHeader NONE = new AuthorHeader("", 0, false, 0);

    private static final String IMPORT = "import";

    /** @throws InvalidFieldException if the reason is too long or is not valid Unicode */
    public AuthorHeader {
        if (reason.codePointCount(0, reason.length()) > REASON_LENGTH_MAX) {
            throw InvalidFieldException.bad(FieldName.REASON, reason, "at most " + REASON_LENGTH_MAX + " characters");
        }
        if (reason.codePoints().anyMatch(c -> Character.getType(c) == Character.SURROGATE)) {
            throw InvalidFieldException.bad(FieldName.REASON, reason, "Unicode text without unpaired surrogates");
        }
    }

    /** Creates the header of a change without terms. */
    public AuthorHeader(String reason, long operation, boolean imported, long undoes) {
        this(reason, operation, imported, undoes, ChangeTerms.NONE);
    }

    /**
     * Parses the fields.
     *
     * @throws InvalidFieldException if a field is missing or invalid
     */
    public static AuthorHeader from(ExtFields fields) {
        String kind = fields.get(FieldName.KIND);
        if (kind != null && !kind.equals(IMPORT)) {
            throw InvalidFieldException.bad(FieldName.KIND, kind, IMPORT);
        }
        return new AuthorHeader(
                fields.getOr(FieldName.REASON, ""),
                fields.nonNegativeOr(FieldName.OPERATION, 0),
                kind != null,
                fields.nonNegativeOr(FieldName.UNDOES, 0),
                ChangeTerms.from(fields));
    }

    /** Returns a request's other fields followed by these. */
    public ExtFields addTo(ExtFields others) {
        ExtFields.Builder fields = ExtFields.builder();
        others.forEach(fields::add);
        fields.addUnlessEmpty(FieldName.REASON, reason)
                .addUnless(FieldName.OPERATION, operation, 0)
                .addUnlessEmpty(FieldName.KIND, imported ? IMPORT : "")
                .addUnless(FieldName.UNDOES, undoes, 0);
        return terms.addTo(fields).build();
    }
}
