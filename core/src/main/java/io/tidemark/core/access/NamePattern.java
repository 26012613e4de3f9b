package io.tidemark.core.access;

/**
 * A pattern for topics, groups or brokers: an exact name, a prefix, or all names.
 *
 * @param start the exact name or the prefix
 * @param open whether {@code start} is a prefix
 */
public record NamePattern(String start, boolean open) {

    private static final String REST = "*";

    static NamePattern of(String text) {
        return text.endsWith(REST)
                ? new NamePattern(text.substring(0, text.length() - REST.length()), true)
                : new NamePattern(text, false);
    }

    /** Returns whether the pattern matches the name. For "", it must match every name. */
    boolean covers(String name) {
        return name.isEmpty() ? open && start.isEmpty() : matches(name);
    }

    /** Returns whether the pattern matches the name. For "", which means any name, it always does. */
    boolean touches(String name) {
        return name.isEmpty() || matches(name);
    }

    private boolean matches(String name) {
        return open ? name.startsWith(start) : name.equals(start);
    }

    /** Returns the pattern as written in the accounts file. */
    @Override
    public String toString() {
        return open ? start + REST : start;
    }
}
