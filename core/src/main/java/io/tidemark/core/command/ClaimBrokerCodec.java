package io.tidemark.core.command;

import io.tidemark.core.offset.Claimant;

/**
 * The body of a {@link ClaimBroker}, version 1. Every number is a {@link Varint}.
 *
 * <pre>
 * brokerLength, broker       ASCII; 0: the default broker
 * previousToken
 * epoch
 * ownerLength, owner         printable ASCII
 * session                    at least 1
 * acting                     0 or 1
 * </pre>
 */
final class ClaimBrokerCodec implements BodyCodec<ClaimBroker> {

    @Override
    public int bytes(ClaimBroker command) {
        Claimant claimant = command.claimant();
        return EntryWriter.asciiBytes(command.broker())
                + Varint.bytes(command.previousToken())
                + Varint.bytes(claimant.epoch())
                + EntryWriter.asciiBytes(claimant.owner())
                + Varint.bytes(claimant.session())
                + 1;
    }

    @Override
    public void write(ClaimBroker command, EntryWriter body) {
        Claimant claimant = command.claimant();
        body.writeAscii(command.broker());
        body.writeVarint(command.previousToken());
        body.writeVarint(claimant.epoch());
        body.writeAscii(claimant.owner());
        body.writeVarint(claimant.session());
        body.writeVarint(claimant.acting() ? 1 : 0);
    }

    @Override
    public ClaimBroker read(long timeMillis, EntryReader body) throws DamagedCommandException {
        String broker = body.readBroker();
        long previousToken = body.readVarint();
        long epoch = body.readVarint();
        String owner = body.readAscii("ownerLength", 1, Claimant.OWNER_LENGTH_MAX);
        long session = body.readVarint();
        boolean acting = body.readVarint("acting", 0, 1) == 1;
        try {
            return new ClaimBroker(timeMillis, broker, previousToken, new Claimant(epoch, owner, session, acting));
        } catch (IllegalArgumentException e) {
            throw body.corruption("claimant", e);
        }
    }
}
