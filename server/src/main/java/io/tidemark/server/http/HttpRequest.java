package io.tidemark.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.InvalidFieldException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A parsed HTTP request.
 *
 * @param path the full decoded path
 * @param name the decoded part of the path after the resource's prefix; "" if the resource matched exactly
 * @param fields the decoded query parameters, in order
 * @param requester the client on whose behalf the request is served
 */
public record HttpRequest(String path, String name, Map<String, String> fields, Requester requester) {

    /** Creates a request whose client has not been authenticated. */
    public HttpRequest(String path, String name, Map<String, String> fields) {
        this(path, name, fields, Requester.UNKNOWN);
    }

    /**
     * Parses a request target.
     *
     * @throws InvalidFieldException if the path is invalid or a parameter is repeated
     */
    static HttpRequest of(String target) {
        URI uri;
        try {
            // A proxy that removes a prefix may leave two slashes, after which URI expects a host.
            uri = new URI(target.replaceFirst("^//+", "/"));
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

    /** Returns the same request with the part of the path that follows the resource's prefix. */
    HttpRequest named(String rest) {
        return new HttpRequest(path, rest, fields, requester);
    }

    /** Returns the same request on behalf of another requester. */
    HttpRequest by(Requester other) {
        return new HttpRequest(path, name, fields, other);
    }

    /** Returns the query parameters as the fields of a remoting request. */
    ExtFields.Builder extFields() {
        ExtFields.Builder builder = ExtFields.builder();
        fields.forEach(builder::add);
        return builder;
    }

    /** Returns the query parameters, and the name in the path as the consumer group. */
    ExtFields.Builder groupFields() {
        return extFields().add(FieldName.CONSUMER_GROUP, name);
    }

    /**
     * Rejects unknown query parameters, so that a typo is not silently ignored.
     *
     * @throws InvalidFieldException if a parameter is not in {@code known}; the message names the first one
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
