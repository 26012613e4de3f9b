package io.tidemark.client;

/**
 * The result of a reset, deletion or clone, or of forgetting a broker.
 *
 * @param revision the revision at which the change was applied
 * @param changed how many positions were removed or written, or how many brokers were forgotten
 */
public record ChangeAnswer(long revision, long changed) {}
