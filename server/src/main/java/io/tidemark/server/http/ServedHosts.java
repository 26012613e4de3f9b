package io.tidemark.server.http;

import java.net.InetSocketAddress;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The Host header values that a node accepts. A node on loopback assumes that only its own host can reach it. But any
 * website can make its name resolve to 127.0.0.1, and then read the node's responses in a visitor's browser (DNS
 * rebinding). Such a request carries the website's name as its Host.
 *
 * @param loopback whether the node listens on loopback; otherwise any host is accepted
 * @param httpAddress the setting
 */
record ServedHosts(boolean loopback, String httpAddress) {

    /** IPv4, or IPv6 in brackets. No DNS name consists only of digits and dots. */
    private static final Pattern IP_ADDRESS = Pattern.compile("[0-9.]+|\\[[0-9a-fA-F:.]+]");

    private static final Pattern PORT = Pattern.compile(":[0-9]*$");

    static ServedHosts of(InetSocketAddress listening, String httpAddress) {
        return new ServedHosts(
                !listening.isUnresolved() && listening.getAddress().isLoopbackAddress(), httpAddress);
    }

    /** @param host the Host header, with or without a port; browsers always send it, but some health checks do not */
    boolean contains(@Nullable String host) {
        if (!loopback || host == null) {
            return true;
        }
        String name = PORT.matcher(host).replaceFirst("");
        return name.equalsIgnoreCase("localhost")
                || name.equalsIgnoreCase(httpAddress)
                || IP_ADDRESS.matcher(name).matches();
    }
}
