package io.tidemark.core.offset;

import java.util.List;

/** A frozen table of format level 5 as a table of level 4: the same content, without the claims' members of level 5. */
public final class LevelFourView implements FrozenOffsets {

    private final FrozenOffsets table;
    private final List<FrozenClaim> claims;
    private final TableSummary summary;

    public LevelFourView(FrozenOffsets table) {
        this.table = table;
        List<FrozenClaim> whole = table.claims();
        this.claims = whole.stream()
                .filter(frozen -> !frozen.claim().isForgotten())
                .map(FrozenClaim::atLevelFour)
                .toList();
        TableSummary of = table.summary();
        this.summary = new TableSummary(
                of.index(),
                of.term(),
                of.timeMillis(),
                of.commands(),
                of.positions(),
                of.hash() - hash(whole) + hash(claims),
                Math.min(of.formatLevel(), FormatLevel.HISTORY));
    }

    private static long hash(List<FrozenClaim> claims) {
        return claims.stream()
                .mapToLong(frozen -> TableHash.claimHash(frozen.claim()))
                .sum();
    }

    @Override
    public TableSummary summary() {
        return summary;
    }

    @Override
    public List<FrozenClaim> claims() {
        return claims;
    }

    @Override
    public <E extends Exception> void forEachRow(RowVisitor<E> visitor) throws E {
        table.forEachRow(visitor);
    }

    @Override
    public void forEachRowAfter(String after, RowTaker taker) {
        table.forEachRowAfter(after, taker);
    }

    @Override
    public void forEachRowOfBrokerAfter(String broker, String after, RowTaker taker) {
        table.forEachRowOfBrokerAfter(broker, after, taker);
    }

    @Override
    public List<GroupClaim> groupClaims() {
        return table.groupClaims();
    }

    @Override
    public List<Bookmark> bookmarks() {
        return table.bookmarks();
    }

    @Override
    public <E extends Exception> void forEachBookmarkedRow(String name, RowVisitor<E> visitor) throws E {
        table.forEachBookmarkedRow(name, visitor);
    }

    @Override
    public void forEachBookmarkedRowAfter(String name, String after, RowTaker taker) {
        table.forEachBookmarkedRowAfter(name, after, taker);
    }
}
