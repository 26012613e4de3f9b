package io.tidemark.server.handler.offset;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.ConditionalCommitBody;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FenceHeader;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.raft.OffsetCommit;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.TableChange;
import io.tidemark.server.request.BatchBounds;
import io.tidemark.server.request.BatchRows;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.NameFields;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.request.WireNames;
import io.tidemark.table.command.ConditionalPosition;
import io.tidemark.table.command.Fence;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Handles {@code COMMIT_IF}: a commit with conditions or under a group's claim. The limits of commits apply to it. */
public final class ConditionalCommitHandler implements RequestHandler {

    private final OffsetStore store;
    private final BrokerNames brokers;

    public ConditionalCommitHandler(OffsetStore store, BrokerNames brokers) {
        this.store = store;
        this.brokers = brokers;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        if (BatchBounds.rejectTooLarge(request, exchange)) {
            return;
        }
        ConditionalCommitBody body = ConditionalCommitBody.decode(request.body());
        List<Position> positions = new BatchRows(body.commits().positions(), brokers).positions(body.commits());
        List<ConditionalPosition> conditional = new ArrayList<>(positions.size());
        for (int i = 0; i < positions.size(); i++) {
            conditional.add(new ConditionalPosition(positions.get(i), condition(body.condition(i))));
        }
        Fence fence = fence(request.extFields(), positions);
        TableChange commit;
        try {
            commit = TableChange.commitIf(conditional, fence);
        } catch (IllegalArgumentException e) {
            throw WireNames.invalid(FieldName.POSITIONS, e);
        }
        if (exchange.rejectBeyondQuota(new OffsetCommit(positions))) {
            return;
        }
        if (request.extFields().flag(FieldName.TAKE_OVER)) {
            if (fence != null
                    || conditional.stream()
                            .anyMatch(
                                    each -> each.condition() != each.position().offset())) {
                throw InvalidFieldException.bad(
                        FieldName.TAKE_OVER,
                        "true",
                        "false with a claim, or with a condition other than the offset itself");
            }
            ResetTakeOver.start(store, positions, request.extFields().requireLong(FieldName.REVISION), exchange);
        } else {
            store.change(commit, CommitResponder.of(request, exchange));
        }
    }

    /** Translates a condition from the protocol's constants to the table's. */
    private static long condition(long sent) {
        if (sent == ConditionalCommitBody.ANY) {
            return ConditionalPosition.ANY;
        }
        if (sent == ConditionalCommitBody.FORWARD) {
            return ConditionalPosition.FORWARD;
        }
        return sent == ConditionalCommitBody.ABSENT ? ConditionalPosition.ABSENT : sent;
    }

    private static @Nullable Fence fence(ExtFields fields, List<Position> positions) {
        FenceHeader header = FenceHeader.from(fields);
        if (header == null) {
            return null;
        }
        String group = NameFields.requireGroup(fields, FieldName.CONSUMER_GROUP);
        for (int i = 0; i < positions.size(); i++) {
            String row = positions.get(i).key().row();
            if (!RowKey.isOfGroup(row, group)) {
                throw InvalidFieldException.bad(
                        FieldName.ofPosition(i, FieldName.CONSUMER_GROUP),
                        RowKey.group(row),
                        "the claim's group " + group);
            }
        }
        return new Fence(group, header.scope(), header.token(), header.sequence());
    }
}
