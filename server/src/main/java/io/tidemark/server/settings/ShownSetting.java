package io.tidemark.server.settings;

/**
 * A setting as displayed to operators.
 *
 * @param value the text as in the settings file
 * @param given whether it was set explicitly instead of defaulted
 */
public record ShownSetting(String name, String value, boolean given) {}
