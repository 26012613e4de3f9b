package io.tidemark.core.protocol;

import java.util.regex.Pattern;

/**
 * The fields of {@link RequestCode#ADD_MEMBER} and {@link RequestCode#UPDATE_MEMBER}.
 *
 * @param node the new node's name, as configured on that node
 * @param host the new node's Raft host, as configured on that node; an IPv6 address has no brackets
 */
public record AddMemberRequestHeader(String node, String host, int port) {

    /** Looser than the settings check. Only ensures that a name is safe between '=' and ',' in files and messages. */
    private static final Pattern NODE = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    /**
     * Parses the fields.
     *
     * @throws InvalidFieldException if a field is missing or invalid
     */
    public static AddMemberRequestHeader from(ExtFields fields) {
        String node = fields.require(FieldName.NODE);
        if (!NODE.matcher(node).matches()) {
            throw InvalidFieldException.bad(FieldName.NODE, node, "a node's name, " + NODE);
        }
        String raft = fields.require(FieldName.RAFT);
        HostPort address = HostPort.parse(raft)
                .orElseThrow(
                        () -> InvalidFieldException.bad(FieldName.RAFT, raft, "host:port with a port from 1 to 65535"));
        return new AddMemberRequestHeader(node, address.host(), address.port());
    }

    public ExtFields toFields() {
        return ExtFields.builder()
                .add(FieldName.NODE, node)
                .add(FieldName.RAFT, new HostPort(host, port).toString())
                .build();
    }
}
