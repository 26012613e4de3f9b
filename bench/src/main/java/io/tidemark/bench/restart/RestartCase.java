package io.tidemark.bench.restart;

/** What a node has stored when it is killed. */
enum RestartCase {
    MILLION("million", 1_000_000, 0, "512m"),

    /** A snapshot interval of 8,000 writes/s on each side of the snapshot. */
    BUSY("busy", 1_000_000, 41_600, "512m"),

    TEN_MILLION("ten-million", 10_000_000, 0, "1536m");

    private final String title;
    final int positions;

    /** The log has this many entries after the snapshot, and as many before it. */
    final int replayedEntries;

    final String heap;

    RestartCase(String title, int positions, int replayedEntries, String heap) {
        this.title = title;
        this.positions = positions;
        this.replayedEntries = replayedEntries;
        this.heap = heap;
    }

    @Override
    public String toString() {
        return title;
    }
}
