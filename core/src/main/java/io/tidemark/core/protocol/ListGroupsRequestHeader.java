package io.tidemark.core.protocol;

/**
 * The fields of {@link RequestCode#LIST_GROUPS}.
 *
 * @param search a substring that group names must contain, ignoring case; "" matches all groups
 * @param after the last group of the previous page, or "" for the first page
 * @param max the page size, 1 to {@link #MAX_MOST}
 */
public record ListGroupsRequestHeader(String search, String after, int max, Consistency consistency) {

    /** Maximum page size, in groups. */
    public static final int MAX_MOST = 10_000;

    /** Default page size, in groups. */
    public static final int MAX_DEFAULT = 1_000;

    /** Creates a header without a search filter. */
    public ListGroupsRequestHeader(String after, int max, Consistency consistency) {
        this("", after, max, consistency);
    }

    /**
     * Parses the fields.
     *
     * @throws InvalidFieldException if a field is malformed or out of range
     */
    public static ListGroupsRequestHeader from(ExtFields fields) {
        int max = fields.get(FieldName.MAX) == null ? MAX_DEFAULT : fields.requireInt(FieldName.MAX);
        if (max < 1 || max > MAX_MOST) {
            throw InvalidFieldException.bad(FieldName.MAX, Integer.toString(max), "1 to " + MAX_MOST);
        }
        return new ListGroupsRequestHeader(
                fields.getOr(FieldName.SEARCH, ""), fields.getOr(FieldName.AFTER, ""), max, Consistency.from(fields));
    }

    public ExtFields toFields() {
        ExtFields.Builder fields =
                ExtFields.builder().addUnlessEmpty(FieldName.SEARCH, search).addUnlessEmpty(FieldName.AFTER, after);
        if (max != MAX_DEFAULT) {
            fields.add(FieldName.MAX, max);
        }
        consistency.addTo(fields);
        return fields.build();
    }
}
