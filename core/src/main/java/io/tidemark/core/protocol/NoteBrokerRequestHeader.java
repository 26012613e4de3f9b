package io.tidemark.core.protocol;

import java.util.regex.Pattern;

/**
 * The fields of {@link RequestCode#NOTE_BROKER}.
 *
 * @param kind the class of the condition, 1 to 32 characters of a-z and '-'
 * @param text the cause and the remedy, 1 to 1,000 printable ASCII characters
 * @param informational whether the note is only an event of the history, and does not replace the claim's notice
 */
public record NoteBrokerRequestHeader(String brokerName, String kind, String text, boolean informational) {
    /*
     * NOTE_BROKER stores a notice, a message to the operator, in the broker's claim. kind has 1 to 32 characters of a-z and -, and text
     * has 1 to 1,000 printable ASCII characters. Nodes do not interpret the kind; the index of codes lists those that the plug-in sends.
     *
     * The request needs no token, so that a fenced broker can report why it is fenced. It replaces the claim's previous notice and changes
     * nothing else, not even idleMillis. If the broker has no claim, the request succeeds and does nothing.
     *
     * Each notice is also an event. With informational=true, the note is only an event: the claim keeps its previous notice, and no alert
     * fires.
     */

    private static final Pattern KIND = Pattern.compile("[a-z-]{1,32}");
    private static final int TEXT_LENGTH_MAX = 1_000;

    /**
     * Parses the fields.
     *
     * @throws InvalidFieldException if a field is missing or invalid
     */
    public static NoteBrokerRequestHeader from(ExtFields fields) {
        String kind = fields.require(FieldName.KIND);
        if (!KIND.matcher(kind).matches()) {
            throw InvalidFieldException.bad(FieldName.KIND, kind, "1 to 32 characters of a-z and '-'");
        }
        return new NoteBrokerRequestHeader(
                fields.require(FieldName.BROKER_NAME),
                kind,
                PrintableText.require(FieldName.TEXT, fields.require(FieldName.TEXT), TEXT_LENGTH_MAX),
                fields.flag(FieldName.INFORMATIONAL));
    }

    public ExtFields toFields() {
        return ExtFields.builder()
                .add(FieldName.BROKER_NAME, brokerName)
                .addFlag(FieldName.INFORMATIONAL, informational)
                .add(FieldName.KIND, kind)
                .add(FieldName.TEXT, text)
                .build();
    }
}
