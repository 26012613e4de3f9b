package io.tidemark.client.reset;

import io.tidemark.client.PositionLag;
import io.tidemark.core.protocol.lag.ResetState;
import java.util.Optional;

/**
 * What has become of one position's reset.
 *
 * @param position the position as it was last read
 * @param isCurrent whether its broker has reported since the change
 * @param isNew whether the change gave the group a position, so that an earlier report may lack its consumers
 */
public record ResetOutcome(PositionLag position, boolean isCurrent, boolean isNew) {

    /** The code of a reset whose state no broker has reported. */
    public static final String UNREPORTED = "unreported";

    /** Returns the reset's state, or empty if it is not known yet. */
    public Optional<ResetState> state() {
        return needsReport() ? Optional.empty() : stateOf(position);
    }

    /** Returns the state of a position's latest reset, or empty if none is known. */
    public static Optional<ResetState> stateOf(PositionLag position) {
        return Optional.ofNullable(ResetState.of(
                position.reset().orElse(null), position.held(), position.cause().orElse(null)));
    }

    /** Returns the state's code as the node gave it, also if this release does not know that code. */
    public String code() {
        return position.reset()
                .filter(any -> !needsReport())
                .or(() -> state().map(ResetState::token))
                .orElse(UNREPORTED);
    }

    /** Returns whether a later read may have a better result. */
    public boolean isOpen() {
        if (position.unknownFor().isPresent()) {
            return false;
        } else if (needsReport()) {
            return true;
        }
        // Consumers behind a proxy are not counted.
        boolean runs = position.consumers()
                .map(online -> online > 0)
                .orElse(position.clientAddress().isPresent());
        return runs && state().equals(Optional.of(ResetState.WAITING));
    }

    private boolean needsReport() {
        return !isCurrent && (isNew || !position.held());
    }
}
