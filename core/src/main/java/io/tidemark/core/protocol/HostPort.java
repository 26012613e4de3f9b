package io.tidemark.core.protocol;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A node's address, written as {@code host:port} in settings and requests. IPv6 addresses are written in brackets.
 *
 * @param host a name or an IP address, without brackets
 */
public record HostPort(String host, int port) {

    private static final int PORT_MAX = 65_535;

    /** A host name or an IPv4 address. Underscores are allowed because container names contain them. */
    private static final String NAME = "[A-Za-z0-9._-]{1,255}";

    /** An IPv6 address with an optional zone. */
    private static final String IPV6 = "[0-9A-Fa-f.:]{2,45}(?:%[A-Za-z0-9._-]{1,64})?";

    private static final Pattern HOST = Pattern.compile(NAME + "|" + IPV6);

    private static final Pattern HOST_PORT = Pattern.compile("(?:(" + NAME + ")|\\[(" + IPV6 + ")]):([0-9]{1,5})");

    /** Returns whether the text is a host name or an IP address without brackets. */
    public static boolean isHost(String text) {
        return HOST.matcher(text).matches();
    }

    /** Parses {@code host:port}. Returns empty if the text is malformed or the port is outside 1 to 65,535. */
    public static Optional<HostPort> parse(String text) {
        Matcher parts = HOST_PORT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int port = Integer.parseInt(parts.group(3));
        if (port < 1 || port > PORT_MAX) {
            return Optional.empty();
        }
        String bracketed = parts.group(2);
        return Optional.of(new HostPort(bracketed == null ? parts.group(1) : bracketed, port));
    }

    @Override
    public String toString() {
        return host.indexOf(':') < 0 ? host + ':' + port : '[' + host + "]:" + port;
    }
}
