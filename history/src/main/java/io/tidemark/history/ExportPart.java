package io.tidemark.history;

/**
 * A part of a history export.
 *
 * @param next the cursor of the next part, or "" after the last part
 */
@SuppressWarnings("ArrayRecordComponent") // parts are large, and are never compared
public record ExportPart(byte[] bytes, String next) {}
