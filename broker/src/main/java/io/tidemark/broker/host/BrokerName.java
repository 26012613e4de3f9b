package io.tidemark.broker.host;

import java.util.regex.Pattern;

/** Derives the name under which Tidemark stores a broker's offsets. */
public final class BrokerName {
    private static final Pattern STORABLE = Pattern.compile("[%|a-zA-Z0-9_.-]{1,127}");

    private BrokerName() {}

    /**
     * Trims {@code brokerName}. RocketMQ 4.9 and 5.1 keep a blank after the value and 5.3.3 drops it, so the trimmed name
     * also survives an upgrade of the broker.
     *
     * @throws IllegalArgumentException if Tidemark would reject every request with this name
     */
    public static String inTidemark(String configured) {
        String name = configured.trim();
        if (!STORABLE.matcher(name).matches()) {
            throw new IllegalArgumentException("Tidemark cannot store offsets for brokerName=\"" + configured
                    + "\". Use 1 to 127 ASCII letters, digits and characters of %|_.- or remove tidemarkServers");
        }
        return name;
    }
}
