package io.tidemark.table.command;

import io.tidemark.table.Claim;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a {@link Decided} command changes nothing.
 *
 * @param remark a message that names the cause and, where there is one, the remedy
 */
public record Rejection(Kind kind, String remark) {

    /** The causes of a rejection. */
    public enum Kind {
        /** The current claim does not permit the command. */
        FENCED,
        /** The table has the maximum number of claims or bookmarks. */
        NO_SPACE,
        /** A position is held. */
        HELD,
        /** A position does not meet its condition. */
        CONDITION_FAILED,
        /** A name is already taken, or does not exist. */
        REFUSED
    }

    /** Returns the rejection of a command that a broker's claim does not permit. */
    static Rejection fenced(String broker, String cause, @Nullable Claim current) {
        String state = current == null
                ? " has no claim"
                : " is claimed by owner=%s with epoch=%s token=%s sequence=%s"
                        .formatted(
                                current.claimant().owner(),
                                current.claimant().epoch(),
                                current.token(),
                                current.sequence());
        String subject = broker.isEmpty() ? "the default broker" : "broker=" + broker;
        return new Rejection(Kind.FENCED, "fenced: " + cause + ", nothing was changed; " + subject + state);
    }
}
