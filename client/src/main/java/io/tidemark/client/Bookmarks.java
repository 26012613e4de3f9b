package io.tidemark.client;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.BookmarkListBody;
import io.tidemark.core.protocol.BookmarkRequestHeader;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RequestCode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Creates, reads and deletes named copies of positions, see {@link TidemarkClient#bookmarks}. Thread-safe.
 *
 * <p>The methods block. Where a method takes an optional group, an account that lacks permission for all groups must name one. An invalid group name or reason
 * throws {@link IllegalArgumentException}.
 */
public final class Bookmarks {

    private final Calls calls;
    private final AdmissionControl admission;

    Bookmarks(Calls calls, AdmissionControl admission) {
        this.calls = calls;
        this.admission = admission;
    }

    /**
     * Saves the present offsets of one group, or of all groups.
     *
     * @param reason as in {@link TidemarkClient#operation}
     * @return a result whose {@code changed} is 0; {@link #list} has the number of positions saved
     * @throws RefusedException if the name is taken
     */
    public ChangeAnswer create(String name, Optional<String> group, String reason) throws TidemarkException {
        return change(RequestCode.CREATE_BOOKMARK, name, group, reason);
    }

    /**
     * Deletes a bookmark.
     *
     * @param group if present, the group for which the bookmark must have been created
     * @throws RefusedException if there is no such bookmark
     */
    public ChangeAnswer delete(String name, Optional<String> group, String reason) throws TidemarkException {
        return change(RequestCode.DELETE_BOOKMARK, name, group, reason);
    }

    /**
     * Lists bookmarks, ordered by name.
     *
     * @param group if present, lists only that group's bookmarks and those that cover all groups
     */
    public List<Bookmark> list(Optional<String> group) throws TidemarkException {
        ExtFields fields = ExtFields.builder()
                .addUnlessEmpty(FieldName.CONSUMER_GROUP, named(group))
                .build();
        return admission.await(calls.single(
                1,
                Request.read(RequestCode.LIST_BOOKMARKS, fields),
                response -> BookmarkListBody.decode(response.body()).bookmarks().stream()
                        .map(Bookmarks::bookmark)
                        .toList()));
    }

    /**
     * Passes a bookmark's positions to a consumer, on the calling thread. They are read in pages.
     *
     * @param group if present, reads only that group's positions
     * @throws RefusedException if there is no such bookmark
     */
    public void forEachPosition(String name, Optional<String> group, Consumer<Position> taker)
            throws TidemarkException {
        String after = "";
        GroupPage<GroupPosition> page;
        do {
            ExtFields fields = new BookmarkRequestHeader(name, named(group), after).toFields();
            page = admission.await(
                    calls.single(1, Request.read(RequestCode.READ_BOOKMARK, fields), NodeResponse::positions));
            for (GroupPosition position : page.items()) {
                taker.accept(new Position(position.key(), position.offset()));
                after = position.key().row();
            }
        } while (page.header().more() && !page.items().isEmpty());
    }

    private ChangeAnswer change(int code, String name, Optional<String> group, String reason) throws TidemarkException {
        Request request = Request.change(code, new BookmarkRequestHeader(name, named(group), "").toFields());
        return admission.await(calls.single(1, request.by(Operation.author(reason, 0)), NodeResponse::changed));
    }

    /** Rejects an empty name, which a node would treat as all groups. */
    private static String named(Optional<String> group) {
        return group.map(RowKey::requireGroup).orElse("");
    }

    private static Bookmark bookmark(BookmarkListBody.Bookmark found) {
        return new Results.Mark(
                found.name(),
                Optional.of(found.group()).filter(group -> !group.isEmpty()),
                found.revision(),
                Instant.ofEpochMilli(found.timeMillis()),
                found.account(),
                found.reason(),
                found.positions());
    }
}
