package io.tidemark.client;

import java.util.List;

/**
 * A cause of a group's status with its remedy, for people to read. The wording may change.
 *
 * @param text may contain consumers' ids and filters, so escape it for display
 * @param command the unquoted words of the command that the text introduces, beginning with "tidemark" or "mqadmin"; or empty
 */
public record NextStep(String text, List<String> command) {}
