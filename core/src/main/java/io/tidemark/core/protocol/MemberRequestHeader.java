package io.tidemark.core.protocol;

/**
 * The field of {@link RequestCode#PROMOTE_MEMBER}, {@link RequestCode#REMOVE_MEMBER},
 * {@link RequestCode#REPLACE_MEMBER} and {@link RequestCode#TRANSFER_LEADERSHIP}.
 *
 * @param node the node's name, or its Raft address if the name is unknown; for a leadership transfer only, "" lets the
 *     leader choose
 */
public record MemberRequestHeader(String node) {

    /** Maximum length of a name or an address. Limited because the value is stored, logged and echoed. */
    private static final int NODE_LENGTH_MAX = 264;

    /**
     * Parses the fields of a request in which the node is optional.
     *
     * @throws InvalidFieldException if the value is too long
     */
    public static MemberRequestHeader from(ExtFields fields) {
        String node = fields.getOr(FieldName.NODE, "");
        if (node.length() > NODE_LENGTH_MAX) {
            throw InvalidFieldException.bad(
                    FieldName.NODE, node, "a node's name or address of at most " + NODE_LENGTH_MAX + " characters");
        }
        return new MemberRequestHeader(node);
    }

    /**
     * Parses the fields of a request that must name a node.
     *
     * @throws InvalidFieldException if the node is missing or the value is too long
     */
    public static MemberRequestHeader requiredFrom(ExtFields fields) {
        MemberRequestHeader header = from(fields);
        if (header.node.isEmpty()) {
            throw InvalidFieldException.missing(FieldName.NODE);
        }
        return header;
    }

    public ExtFields toFields() {
        return node.isEmpty() ? ExtFields.EMPTY : ExtFields.of(FieldName.NODE, node);
    }
}
