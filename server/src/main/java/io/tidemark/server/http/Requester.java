package io.tidemark.server.http;

import io.tidemark.core.access.Permission;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.RequestSigner;
import io.tidemark.server.access.AccessControl;
import io.tidemark.server.access.Caller;
import io.tidemark.server.access.Need;
import io.tidemark.server.access.UnauthorizedException;
import io.tidemark.server.remoting.LocalRequests;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;

/**
 * The client on whose behalf an HTTP request is served. Its requests to the node are signed with the credentials that
 * it presented, so the client port's authentication, permissions and audit log apply to them unchanged.
 */
public final class Requester {

    /** Has every permission; used on a node without accounts. */
    static final Requester NODE = new Requester(Caller.NODE, UnaryOperator.identity(), false);

    /** Has only the permissions of the anonymous account. */
    static final Requester UNKNOWN = anonymous(Caller.at(null));

    private final Caller connection;
    private final UnaryOperator<RemotingCommand> signer;
    private final boolean hasCredentials;

    private Requester(Caller connection, UnaryOperator<RemotingCommand> signer, boolean hasCredentials) {
        this.connection = connection;
        this.signer = signer;
        this.hasCredentials = hasCredentials;
    }

    static Requester anonymous(Caller connection) {
        return new Requester(connection, UnaryOperator.identity(), false);
    }

    /** @param secretKey not empty */
    static Requester signing(Caller connection, String account, String secretKey) {
        RequestSigner signer = new RequestSigner(secretKey);
        return new Requester(connection, request -> signer.sign(request, account), true);
    }

    boolean hasCredentials() {
        return hasCredentials;
    }

    /** Returns whether the client has the permission to list all groups. */
    public boolean mayListGroups(AccessControl access) {
        RemotingCommand request = signer.apply(RemotingCommand.request(RequestCode.LIST_GROUPS, 0, ExtFields.EMPTY));
        try {
            return access.allows(access.identify(request, connection), () -> List.of(new Need(Permission.GET, "", "")));
        } catch (UnauthorizedException accountsHaveChanged) {
            return false;
        }
    }

    /** Handles the node's response to a request. */
    @FunctionalInterface
    interface ResponseHandler {

        void handle(RemotingCommand response) throws IOException;
    }

    /** Sends a request to this node and passes its response to the handler, or replies with 503 if there is none. */
    void ask(LocalRequests requests, int code, ExtFields fields, HttpReply reply, ResponseHandler handler)
            throws IOException {
        RemotingCommand request = signer.apply(RemotingCommand.request(code, 0, fields));
        // The response counts against the node's limit on unwritten pages until the handler returns.
        try (LocalRequests.Answer response = requests.ask(request, connection)) {
            handler.handle(response.response());
        } catch (TimeoutException e) {
            reply.error(503, "the node is too busy to respond in time; try again");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            reply.error(503, "the node is stopping");
        }
    }
}
