package io.tidemark.failover.history.broker;

import io.tidemark.failover.history.broker.Action.Read;
import io.tidemark.testkit.history.Rule;
import io.tidemark.testkit.history.Verdict;
import java.util.List;

/** Checks that revisions agree with real time. The other checkers rely on this when they order by revision. */
public final class RealTimeChecker implements BrokerChecker {

    @Override
    public Verdict check(BrokerHistory history) {
        FirstFinding finding = new FirstFinding(RealTimeChecker.class, history);
        for (BrokerOperation operation : history.inRevisionOrder()) {
            long step = operation.action() instanceof Read ? 0 : 1;
            history.newestBefore(operation)
                    .filter(earlier -> operation.revision() < earlier.revision() + step)
                    .ifPresent(earlier -> finding.violation(
                            Rule.REAL_TIME, "the later operation's revision is too low", List.of(earlier, operation)));
        }
        return finding.verdict();
    }
}
