package io.tidemark.server.handler.admin;

import io.tidemark.core.protocol.AddMemberRequestHeader;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.MemberRequestHeader;
import io.tidemark.core.protocol.MemberResponseHeader;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.raft.AdminListener;
import io.tidemark.raft.AdminRequest;
import io.tidemark.raft.AdminRequest.AddMember;
import io.tidemark.raft.AdminRequest.FormCluster;
import io.tidemark.raft.AdminRequest.PromoteMember;
import io.tidemark.raft.AdminRequest.RemoveMember;
import io.tidemark.raft.AdminRequest.ReplaceMember;
import io.tidemark.raft.AdminRequest.TransferLeadership;
import io.tidemark.raft.AdminRequest.UpdateMember;
import io.tidemark.raft.AdminRequest.UpgradeCluster;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.StoreSettings.MemberAddress;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.request.StoreFailures;
import java.util.function.Function;

/** Serves the requests that change the members, the leader or the format level. */
public final class AdminRequestHandler implements RequestHandler {

    private final OffsetStore store;
    private final Function<ExtFields, AdminRequest> reader;

    private AdminRequestHandler(OffsetStore store, Function<ExtFields, AdminRequest> reader) {
        this.store = store;
        this.reader = reader;
    }

    /** Serves {@code member add}. */
    public static AdminRequestHandler addMember(OffsetStore store) {
        return new AdminRequestHandler(store, fields -> new AddMember(member(fields)));
    }

    /** Serves one step of {@code member update}. */
    public static AdminRequestHandler updateMember(OffsetStore store) {
        return new AdminRequestHandler(store, fields -> new UpdateMember(member(fields)));
    }

    private static MemberAddress member(ExtFields fields) {
        AddMemberRequestHeader header = AddMemberRequestHeader.from(fields);
        return new MemberAddress(header.node(), header.host(), header.port());
    }

    /** Serves one step of {@code member promote}. */
    public static AdminRequestHandler promoteMember(OffsetStore store) {
        return new AdminRequestHandler(
                store,
                fields -> new PromoteMember(
                        MemberRequestHeader.requiredFrom(fields).node()));
    }

    /** Serves one step of {@code member remove}. */
    public static AdminRequestHandler removeMember(OffsetStore store) {
        return new AdminRequestHandler(
                store,
                fields -> new RemoveMember(
                        MemberRequestHeader.requiredFrom(fields).node()));
    }

    /** Serves one step of {@code member replace}. */
    public static AdminRequestHandler replaceMember(OffsetStore store) {
        return new AdminRequestHandler(
                store,
                fields -> new ReplaceMember(
                        MemberRequestHeader.requiredFrom(fields).node()));
    }

    /** Serves the transfer of leadership. */
    public static AdminRequestHandler transferLeadership(OffsetStore store) {
        return new AdminRequestHandler(
                store,
                fields ->
                        new TransferLeadership(MemberRequestHeader.from(fields).node()));
    }

    /** Serves one step of {@code cluster form}. */
    public static AdminRequestHandler formCluster(OffsetStore store) {
        return new AdminRequestHandler(store, fields -> new FormCluster());
    }

    /** Serves {@code cluster upgrade}. */
    public static AdminRequestHandler upgradeCluster(OffsetStore store) {
        return new AdminRequestHandler(store, fields -> new UpgradeCluster());
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        store.administer(reader.apply(request.extFields()), new Responder(exchange));
    }

    /** Sends the response when the store completes the operation, or one step of it. */
    private record Responder(RequestExchange exchange) implements AdminListener {

        @Override
        public void completed(boolean done, String remark) {
            exchange.succeed(new MemberResponseHeader(done).toFields(), remark);
        }

        @Override
        public void failed(StoreFailure failure) {
            StoreFailures.respond(exchange, failure);
        }
    }
}
