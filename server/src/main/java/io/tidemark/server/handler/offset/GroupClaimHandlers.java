package io.tidemark.server.handler.offset;

import io.tidemark.core.protocol.ClaimGroupRequestHeader;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.GroupClaimResponseHeader;
import io.tidemark.core.protocol.ReleaseGroupClaimRequestHeader;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.TableChange;
import io.tidemark.server.request.Authors;
import io.tidemark.server.request.NameFields;
import io.tidemark.server.request.ReadResponder;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.WriteResponder;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.GroupClaim;
import java.util.Optional;

/** Handles the requests that read, replace and release a group's claim. */
public final class GroupClaimHandlers {
    /*
     * A group's claim names the one process that may commit under it, like a broker's claim. scope names a part of the group, such as a
     * queue, in up to 255 printable ASCII characters. Each scope has its own claim.
     *
     * 1. DESCRIBE_GROUP_CLAIM returns the present token, or 0 if there is no claim.
     * 2. CLAIM_GROUP replaces the claim if previousToken is still the token, and otherwise gets 4004 FENCED. It can be resent, like
     *    CLAIM_BROKER.
     * 3. The claimant reads its token with DESCRIBE_GROUP_CLAIM, and checks that the session is its own.
     * 4. COMMIT_IF with token and sequence is FENCED unless the token is current and the sequence number is above that of the last commit
     *    under it. All positions must belong to consumerGroup.
     * 5. RELEASE_GROUP_CLAIM removes the claim, and succeeds if there is none. Deleting a group on all topics and brokers also removes its
     *    claims.
     */

    private final OffsetStore store;

    public GroupClaimHandlers(OffsetStore store) {
        this.store = store;
    }

    /** Returns a claim, or the token 0 if there is none. */
    public void describe(RemotingCommand request, RequestExchange exchange) {
        String group = group(request);
        String scope = ClaimGroupRequestHeader.scope(request.extFields());
        store.read(
                view -> Optional.ofNullable(view.groupClaim(group, scope)),
                new ReadResponder<>(
                        exchange,
                        (revision, claim) ->
                                exchange.succeed(header(revision, claim).toFields())));
    }

    /** Replaces a claim by compare-and-set. */
    public void claim(RemotingCommand request, RequestExchange exchange) {
        ClaimGroupRequestHeader header = ClaimGroupRequestHeader.from(request.extFields());
        propose(
                TableChange.claimGroup(
                                group(request),
                                header.scope(),
                                header.previousToken(),
                                header.owner(),
                                header.session())
                        .by(Authors.of(ChangeKind.CLAIM, request, exchange)),
                exchange);
    }

    public void release(RemotingCommand request, RequestExchange exchange) {
        ReleaseGroupClaimRequestHeader header = ReleaseGroupClaimRequestHeader.from(request.extFields());
        propose(TableChange.releaseGroupClaim(group(request), header.scope(), header.token()), exchange);
    }

    private void propose(TableChange change, RequestExchange exchange) {
        if (!exchange.rejectBeyondCommitRate()) {
            store.change(change, new WriteResponder(exchange));
        }
    }

    private static String group(RemotingCommand request) {
        return NameFields.requireGroup(request.extFields(), FieldName.CONSUMER_GROUP);
    }

    private static GroupClaimResponseHeader header(long revision, Optional<GroupClaim> found) {
        return found.map(claim -> new GroupClaimResponseHeader(
                        revision, claim.token(), claim.owner(), claim.session(), claim.sequence()))
                .orElseGet(() -> new GroupClaimResponseHeader(revision, 0, "", 0, 0));
    }
}
