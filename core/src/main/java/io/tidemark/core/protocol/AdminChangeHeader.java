package io.tidemark.core.protocol;

import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * The fields that mark a {@link RequestCode#WRITE_BROKER_OFFSETS} as a change that an admin tool made at the broker.
 *
 * @param address the address from which the tool connected to the broker
 * @param reason the broker's description of the change
 * @param operation a random number that all writes of one command share
 * @param previous the broker's offsets just before the change; a written position that is not listed was created
 */
public record AdminChangeHeader(Kind kind, String address, String reason, long operation, BrokerRowsBody previous) {

    /** What the tool did. */
    public enum Kind {
        RESET,
        CLONE,
        DELETE,
        /** A deletion of offsets together with their messages, which must not be undone. */
        REWIND
    }

    /**
     * Parses the fields, or returns null for an ordinary write.
     *
     * @throws InvalidFieldException if a field is missing or invalid
     */
    public static @Nullable AdminChangeHeader from(ExtFields fields) {
        String kind = fields.get(FieldName.KIND);
        if (kind == null) {
            return null;
        }
        return new AdminChangeHeader(
                switch (kind) {
                    case "reset" -> Kind.RESET;
                    case "clone" -> Kind.CLONE;
                    case "delete" -> Kind.DELETE;
                    case "rewind" -> Kind.REWIND;
                    default -> throw InvalidFieldException.bad(FieldName.KIND, kind, "rewind, reset, clone or delete");
                },
                text(fields, FieldName.ADDRESS),
                text(fields, FieldName.REASON),
                fields.requireAtLeast(FieldName.OPERATION, 1),
                previous(fields.require(FieldName.PREVIOUS)));
    }

    private static String text(ExtFields fields, String name) {
        return PrintableText.require(name, fields.require(name), AuthorHeader.REASON_LENGTH_MAX);
    }

    private static BrokerRowsBody previous(String text) {
        try {
            return BrokerRowsBody.decodeRequest(Base64.getDecoder().decode(text));
        } catch (IllegalArgumentException e) {
            throw InvalidFieldException.bad(FieldName.PREVIOUS, text, "rows in Base64 (" + e.getMessage() + ")");
        }
    }
}
