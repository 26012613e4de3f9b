package io.tidemark.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.core.protocol.InvalidFieldException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * What is asked for.
 *
 * @param path of the whole request, decoded
 * @param name what stands behind the resource's path, decoded; "" for one that has a path of its own
 * @param fields what stands behind the '?', decoded, in its order
 * @param requester on whose behalf it is served
 */
public record HttpRequest(String path, String name, Map<String, String> fields, Requester requester) {

    /** Creates a request whose client has not been authenticated. */
    public HttpRequest(String path, String name, Map<String, String> fields) {
        this(path, name, fields, Requester.UNKNOWN);
    }

    /**
     * Takes a request's target apart.
     *
     * @throws InvalidFieldException names what is wrong: the path, or a field that is there twice
     */
    static HttpRequest of(String target) {
        URI uri;
        try {
            uri = new URI(target);
        } catch (URISyntaxException e) {
            throw new InvalidFieldException("path", "path: " + e.getReason());
        }
        Map<String, String> fields = new LinkedHashMap<>();
        String query = Objects.requireNonNullElse(uri.getRawQuery(), "");
        for (String pair : query.split("&", -1)) {
            if (pair.isEmpty()) {
                continue;
            }
            int equals = pair.indexOf('=');
            String name = URLDecoder.decode(equals < 0 ? pair : pair.substring(0, equals), UTF_8);
            String value = equals < 0 ? "" : URLDecoder.decode(pair.substring(equals + 1), UTF_8);
            if (fields.put(name, value) != null) {
                throw new InvalidFieldException(name, InvalidFieldException.shown(name) + " is given twice");
            }
        }
        return new HttpRequest(Objects.requireNonNullElse(uri.getPath(), ""), "", fields);
    }

    /** The same request to a resource under whose path others have theirs. */
    HttpRequest named(String rest) {
        return new HttpRequest(path, rest, fields, requester);
    }

    /** Returns the same request on behalf of another requester. */
    HttpRequest by(Requester other) {
        return new HttpRequest(path, name, fields, other);
    }

    /**
     * Sees to it that a mistyped field is not passed over.
     *
     * @throws InvalidFieldException names the first field that is none of these
     */
    public void requireKnown(String... known) {
        for (String name : fields.keySet()) {
            if (!List.of(known).contains(name)) {
                throw new InvalidFieldException(
                        name,
                        InvalidFieldException.shown(name) + " is an unknown parameter, expected "
                                + (known.length == 0 ? "no parameters" : String.join(", ", known)));
            }
        }
    }
}
