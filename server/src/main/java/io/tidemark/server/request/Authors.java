package io.tidemark.server.request;

import io.tidemark.core.protocol.AuthorHeader;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.server.access.Caller;
import io.tidemark.table.Author;
import io.tidemark.table.ChangeKind;

/** Builds the author of a change from its request and the request's sender. */
public final class Authors {

    private static final String ELLIPSIS = "...";

    private Authors() {}

    /**
     * Returns the author of a claim or a forget. All of a broker's events have one kind, so the reason begins with the event.
     *
     * @param description the reason if the request gives none
     */
    public static Author ofBrokerEvent(
            String event, String description, RemotingCommand request, RequestExchange exchange) {
        AuthorHeader header = AuthorHeader.from(request.extFields());
        String reason = shortened(
                event + ": " + (header.reason().isEmpty() ? description : header.reason()), Author.TEXT_LENGTH_MAX);
        return of(ChangeKind.CLAIM, new AuthorHeader(reason, header.operation(), false, 0), exchange);
    }

    /** Returns as much of a text as fits in this many code points, which must be at least 3. */
    public static String shortened(String text, int lengthMax) {
        return text.codePointCount(0, text.length()) <= lengthMax
                ? text
                : text.substring(0, text.offsetByCodePoints(0, lengthMax - ELLIPSIS.length())) + ELLIPSIS;
    }

    /**
     * Returns the author of a change of the given kind.
     *
     * @throws InvalidFieldException if an author field is invalid
     */
    public static Author of(ChangeKind kind, RemotingCommand request, RequestExchange exchange) {
        return of(kind, AuthorHeader.from(request.extFields()), exchange);
    }

    /** Returns the author of a change of the given kind. Only an undo records the revision that it undoes. */
    public static Author of(ChangeKind kind, AuthorHeader header, RequestExchange exchange) {
        Caller caller = exchange.caller();
        return new Author(
                kind,
                caller.account(),
                caller.address(),
                header.reason(),
                header.operation(),
                kind == ChangeKind.UNDO ? header.undoes() : 0);
    }
}
