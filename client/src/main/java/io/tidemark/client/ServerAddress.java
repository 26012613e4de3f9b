package io.tidemark.client;

import io.tidemark.core.protocol.HostPort;

/**
 * Where a node listens for clients.
 *
 * @param host a name or an IPv4 address, or an IPv6 address without brackets
 * @param port 1 to 65,535
 */
public record ServerAddress(String host, int port) {

    private static final int PORT_MAX = 65_535;

    public ServerAddress {
        if (host.isEmpty()) {
            throw new IllegalArgumentException("host is empty, expected host:port");
        }
        if (port < 1 || port > PORT_MAX) {
            throw new IllegalArgumentException("port=" + port + ", expected 1 to " + PORT_MAX);
        }
    }

    /**
     * Parses {@code host:port}. An IPv6 address must be in brackets.
     *
     * @throws IllegalArgumentException if the text is not a valid address
     */
    public static ServerAddress parse(String text) {
        HostPort address = HostPort.parse(text)
                .orElseThrow(() -> new IllegalArgumentException(
                        "'" + text + "' is not a valid address, expected host:port with a port from 1 to " + PORT_MAX));
        return new ServerAddress(address.host(), address.port());
    }

    @Override
    public String toString() {
        return new HostPort(host, port).toString();
    }

    /** Parses a broker's address. RocketMQ joins brokerIP1 and the port without brackets, also for an IPv6 address. */
    public static ServerAddress parseRocketMq(String text) {
        return parse(text.replaceFirst("^([^\\[/]*:[^/]*):([0-9]+)$", "[$1]:$2"));
    }
}
