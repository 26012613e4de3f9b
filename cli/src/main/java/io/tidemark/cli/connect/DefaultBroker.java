package io.tidemark.cli.connect;

/**
 * The cluster's default broker. Position keys store it as "", but users refer to it by its configured name.
 *
 * @param name the cluster's {@code brokerName} setting
 */
public record DefaultBroker(String name) {

    /** Returns a broker's name as position keys store it: "" for the default broker. */
    public String inPositions(String called) {
        return called.equals(name) ? "" : called;
    }
}
