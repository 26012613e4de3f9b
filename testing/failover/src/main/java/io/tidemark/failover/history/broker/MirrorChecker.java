package io.tidemark.failover.history.broker;

import io.tidemark.failover.history.broker.Action.Listing;
import io.tidemark.testkit.history.Rule;
import io.tidemark.testkit.history.Verdict;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Checks that the owner's final mirror equals the history's last complete listing. */
public final class MirrorChecker implements BrokerChecker {

    private final Map<Cell, Long> mirror;

    public MirrorChecker(Map<Cell, Long> mirror) {
        this.mirror = Map.copyOf(mirror);
    }

    @Override
    public Verdict check(BrokerHistory history) {
        FirstFinding finding = new FirstFinding(MirrorChecker.class, history);
        Optional<BrokerOperation> last = history.inRevisionOrder().stream()
                .filter(operation -> operation.action() instanceof Listing listing && listing.complete())
                .reduce((earlier, later) -> later);
        finding.needs(last.isPresent(), "a complete listing");
        last.ifPresent(listing -> compare(listing, finding));
        return finding.verdict();
    }

    private void compare(BrokerOperation listing, FirstFinding finding) {
        Map<Cell, Long> table = Row.cells(((Listing) listing.action()).rows());
        Set<Cell> cells = new HashSet<>(table.keySet());
        cells.addAll(mirror.keySet());
        for (Cell cell : cells) {
            if (!Objects.equals(table.get(cell), mirror.get(cell))) {
                finding.violation(
                        Rule.MIRROR_DIFFERS,
                        "%s has %s in the table and %s in the mirror"
                                .formatted(
                                        cell,
                                        Objects.toString(table.get(cell), "no offset"),
                                        Objects.toString(mirror.get(cell), "no offset")),
                        List.of(listing));
            }
        }
    }
}
