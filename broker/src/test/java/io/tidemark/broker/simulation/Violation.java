package io.tidemark.broker.simulation;

/** The plug-in has broken one of its promises. */
final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1L;

    enum Kind {
        // Promise 1: never worse than stock.
        SKIPS,
        REPEATS,
        /** The broker does not write a delayed message or retry a second time, although an operator's older file asks for that. */
        FILE_NOT_FOLLOWED,
        /** A reset or delete made in Tidemark was dropped, is late, or has moved the group to another offset. */
        RESET_NOT_FOLLOWED,
        /** A reset or delete made in Tidemark was applied again, or after the group had moved on without the plug-in. */
        STALE_RESET,
        /** Tidemark's offset does not follow a group that reads on after a reset. */
        FROZEN,
        /** A request or a delivery has waited for too long, or was rejected without cause. */
        UNAVAILABLE,
        OBSERVER_INTERFERES,
        INTERNAL_ERROR,

        // Promise 2: protected in every ordinary failure.
        UNPROTECTED,
        /** A synchronous commit was acknowledged, but Tidemark does not have it. */
        NOT_DURABLE,

        // Promise 3: never unprotected in silence.
        FALSE_NOTICE,
        MISSING_NOTICE,
        /** A broker says of a reset what it has not seen. */
        FALSE_STATEMENT,
        /** A failover after PROTECTED was not protected, or a healed site is not PROTECTED. */
        FALSE_FORECAST,

        /** A defect of the oracle: an exemption has outlasted the healing of all faults. */
        LASTING_EXEMPTION;

        boolean isNoWorseThanStock() {
            return switch (this) {
                case UNPROTECTED, FALSE_NOTICE, MISSING_NOTICE, FALSE_FORECAST -> true;
                default -> false;
            };
        }
    }

    final Kind kind;

    Violation(Kind kind, String message) {
        super(kind + ": " + message);
        this.kind = kind;
    }
}
