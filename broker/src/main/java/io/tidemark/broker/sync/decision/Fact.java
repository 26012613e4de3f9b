package io.tidemark.broker.sync.decision;

/** What can be known about one position. docs/internals/broker-plugin.md defines each. */
public enum Fact {
    // The log.
    UNCLAIMED,
    SAME_LOG,
    OTHER_LOG,

    // The table.
    USABLE,
    MERGED,
    ANCESTOR,
    BLANK,
    UP_TO_DATE,
    LACKS_REVISION,
    OBSERVER,

    // The row.
    SAME_STAMP,
    RESETS_INCLUDED,
    MAY_BE_UNSENT,

    // The position.
    EQUAL,
    MISSING,
    HIGHER,
    UNPROVEN,
    MOVED,
    SAW_CHANGE,
    SAW_RESET,

    // A reset that was made in Tidemark.
    HELD,
    ACCEPTED,
    UNSEEN,
    SERVED,
    RETRY,
    OVERFLOWED,
    RELEASED;

    @SuppressWarnings("EnumOrdinal") // The bits are never stored.
    final int bit = 1 << ordinal();
}
