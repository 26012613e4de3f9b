package io.tidemark.client;

/**
 * The result of a reset, deletion or clone.
 *
 * @param revision the revision at which the change was applied
 * @param changed how many positions were removed or written
 */
public record ChangeAnswer(long revision, long changed) {}
