package io.tidemark.history;

import java.util.List;

/** Offsets that positions had at one revision, ordered by topic, broker and queue id. */
public record HistorySample(long revision, long timeMillis, List<KnownOffset> offsets) {}
