package io.tidemark.core.protocol;

/**
 * The fields of {@link RequestCode#CLAIM_BROKER}.
 *
 * @param previousToken the token that the claimant read, or 0 if the broker had no claim
 * @param epoch RocketMQ's master epoch or DLedger term, or 0 if the broker has neither
 * @param owner the claimant's address, 1 to 255 printable ASCII characters
 * @param session a number above 0 that the claimant chose at random for this claim
 * @param acting whether the claimant is a slave acting as master
 */
public record ClaimBrokerRequestHeader(
        String brokerName, long previousToken, long epoch, String owner, long session, boolean acting) {

    private static final int OWNER_LENGTH_MAX = 255;

    /**
     * Parses the fields.
     *
     * @throws InvalidFieldException if a field is missing or invalid
     */
    public static ClaimBrokerRequestHeader from(ExtFields fields) {
        return new ClaimBrokerRequestHeader(
                fields.require(FieldName.BROKER_NAME),
                fields.requireAtLeast(FieldName.PREVIOUS_TOKEN, 0),
                fields.requireAtLeast(FieldName.EPOCH, 0),
                requireOwner(fields.require(FieldName.OWNER)),
                fields.requireAtLeast(FieldName.SESSION, 1),
                fields.flag(FieldName.ACTING));
    }

    static String requireOwner(String owner) {
        return PrintableText.require(FieldName.OWNER, owner, OWNER_LENGTH_MAX);
    }

    public ExtFields toFields() {
        return ExtFields.builder()
                .addFlag(FieldName.ACTING, acting)
                .add(FieldName.BROKER_NAME, brokerName)
                .add(FieldName.EPOCH, epoch)
                .add(FieldName.OWNER, owner)
                .add(FieldName.PREVIOUS_TOKEN, previousToken)
                .add(FieldName.SESSION, session)
                .build();
    }
}
