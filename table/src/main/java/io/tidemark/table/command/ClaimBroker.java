package io.tidemark.table.command;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.Claim;
import io.tidemark.table.Claimant;
import io.tidemark.table.OffsetEditor;
import io.tidemark.table.OffsetView;
import org.jspecify.annotations.Nullable;

/**
 * Claims a broker by compare-and-set. Repeating the command changes nothing.
 *
 * @param previousToken the token of the claim to replace; 0 if the broker has none
 */
public record ClaimBroker(long timeMillis, String broker, long previousToken, Claimant claimant)
        implements BrokerCommand {
    /*
     * An empty broker name is the default broker.
     *
     *     brokerLength, broker
     *     previousToken
     *     epoch
     *     ownerLength, owner           1 to 255 printable characters
     *     session                      at least 1
     *     acting                       0 or 1
     */

    public ClaimBroker {
        Command.requireTime(timeMillis);
        RowKey.requireBroker(broker);
        Claim.requireAtLeast("previousToken", previousToken, 0);
    }

    @Override
    public ClaimBroker at(long otherMillis) {
        return new ClaimBroker(otherMillis, broker, previousToken, claimant);
    }

    @Override
    public @Nullable Rejection rejection(OffsetView table) {
        Claim current = table.claim(broker);
        if (isRepeated(current)) {
            return null;
        }
        if (previousToken != (current == null ? 0 : current.token())) {
            return Rejection.fenced(broker, "previousToken=" + previousToken + " is not the current token", current);
        }
        if (current == null) {
            return table.claimCount() < Claim.COUNT_MAX ? null : tooManyClaims();
        }
        return claimant.epoch() < current.claimant().epoch()
                ? Rejection.fenced(broker, "epoch=" + claimant.epoch() + " is below the current epoch", current)
                : null;
    }

    @Override
    public void applyTo(OffsetEditor editor) {
        if (rejection(editor.view()) == null && !isRepeated(editor.claim(broker))) {
            editor.putClaim(broker, claimant, timeMillis);
        }
    }

    private static Rejection tooManyClaims() {
        return new Rejection(
                Rejection.Kind.NO_SPACE,
                "the table has the maximum of " + Claim.COUNT_MAX
                        + " claims, nothing was changed; remove unused claims with: tidemark brokers forget");
    }

    private boolean isRepeated(@Nullable Claim current) {
        return current != null && current.claimant().session() == claimant.session();
    }

    /**
     * Writes these fields.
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
    @Override
    public void writeBody(ByteWriter body) {
        body.text(broker());
        body.varint(previousToken());
        body.varint(claimant.epoch());
        body.text(claimant.owner());
        body.varint(claimant.session());
        body.varint(claimant.acting() ? 1 : 0);
    }

    static ClaimBroker readBody(long timeMillis, EntryReader body) {
        String broker = body.readBroker();
        long previousToken = body.readVarint();
        long epoch = body.readVarint();
        String owner = body.readAscii("ownerLength", 1, Claimant.OWNER_LENGTH_MAX);
        long session = body.readVarint();
        boolean acting = body.readVarint("acting", 0, 1) == 1;
        return new ClaimBroker(timeMillis, broker, previousToken, new Claimant(epoch, owner, session, acting));
    }
}
