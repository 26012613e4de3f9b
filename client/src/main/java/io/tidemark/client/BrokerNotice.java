package io.tidemark.client;

import java.time.Duration;

/**
 * The latest message of a broker's plug-in to the operator, for example that the broker declined Tidemark's offsets.
 *
 * @param broker the broker's name, as in {@link BrokerStatus#name}
 * @param kind the class of the condition, such as {@code other-log}; later plug-ins may add kinds
 * @param text the cause and the remedy, in printable ASCII
 * @param age the time since the notice; the plug-in repeats the notice of a lasting condition every 10 minutes
 */
public record BrokerNotice(String broker, String kind, String text, Duration age) {}
