package io.tidemark.cli.connect;

/**
 * The broker whose positions name none. People know it by what the cluster calls it.
 *
 * @param name by which requests may ask for it
 */
public record DefaultBroker(String name) {

    /** How positions name a broker that is called so: "" for the default one. */
    public String inPositions(String called) {
        return called.equals(name) ? "" : called;
    }
}
