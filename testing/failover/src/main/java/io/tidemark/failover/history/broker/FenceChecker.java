package io.tidemark.failover.history.broker;

import io.tidemark.failover.history.broker.Action.Claim;
import io.tidemark.failover.history.broker.Action.Describe;
import io.tidemark.failover.history.broker.Action.Write;
import io.tidemark.failover.history.broker.BrokerOperation.Status;
import io.tidemark.testkit.history.Rule;
import io.tidemark.testkit.history.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Checks which claims and writes were accepted, against the tokens, epochs and sequence numbers. Ignores positions. */
public final class FenceChecker implements BrokerChecker {

    @Override
    public Verdict check(BrokerHistory history) {
        FirstFinding finding = new FirstFinding(FenceChecker.class, history);
        checkChain(history, finding);
        checkAccepted(history, finding);
        checkDescribedWrites(history, finding);
        checkFenced(history, finding);
        finding.needs(history.count(Write.class, Status.OK) > 0, "an acknowledged write");
        return finding.verdict();
    }

    /** Requires for each claim a request that named the previous token, and an epoch that is not lower. */
    private static void checkChain(BrokerHistory history, FirstFinding finding) {
        Map<Claim, List<BrokerOperation>> requests = history.copies(Claim.class);
        Describe previous = new Describe(0, 0, 0, 0, 0);
        for (BrokerOperation described : history.claims()) {
            Describe claim = (Describe) described.action();
            List<BrokerOperation> pair = withClaim(history, claim.token() - 1, described);
            List<BrokerOperation> copies = requests.get(new Claim(previous.token(), claim.epoch(), claim.session()));
            if (claim.epoch() < previous.epoch()) {
                finding.violation(Rule.EPOCH_FELL, "the newer claim has the lower epoch", pair);
            } else if (copies == null) {
                finding.violation(Rule.CLAIM_CHAIN, "no request for this claim named token " + previous.token(), pair);
            } else if (copies.stream().noneMatch(BrokerOperation::mayHaveApplied)) {
                finding.violation(Rule.REFUSED_APPLIED, "a rejected claim exists", List.of(copies.get(0), described));
            }
            previous = claim;
        }
    }

    /** Requires each successful operation to agree with the claim at its revision. */
    private static void checkAccepted(BrokerHistory history, FirstFinding finding) {
        Map<Long, BrokerOperation> lastByToken = new HashMap<>();
        for (BrokerOperation operation : history.inRevisionOrder()) {
            long token = history.tokenAt(operation.revision());
            List<BrokerOperation> pair = withClaim(history, operation.revision(), operation);
            BrokerOperation last = lastByToken.get(token);
            if (operation.action() instanceof Write write) {
                if (write.token() != token) {
                    finding.violation(Rule.SUPERSEDED_TOKEN, "the current token was " + token, pair);
                } else if (last != null && write.sequence() <= sequence(last)) {
                    finding.violation(
                            Rule.OLD_SEQUENCE, "the claim's sequence was " + sequence(last), List.of(last, operation));
                }
                lastByToken.put(token, operation);
            } else if (operation.action() instanceof Describe claim) {
                if (claim.token() != token) {
                    finding.violation(Rule.CLAIM_CHAIN, "the current token was " + token, pair);
                } else if (last != null && claim.sequence() < sequence(last)) {
                    finding.violation(Rule.WRITE_LOST, "the claim's sequence fell", List.of(last, operation));
                }
                lastByToken.put(token, operation);
            } else if (operation.action() instanceof Claim request && !isCurrent(history, request, operation)) {
                finding.violation(Rule.CLAIM_CHAIN, "the acknowledged claim was not the current one", pair);
            }
        }
    }

    private static boolean isCurrent(BrokerHistory history, Claim request, BrokerOperation operation) {
        return history.claimAt(operation.revision())
                .filter(described -> ((Describe) described.action()).session() == request.session())
                .isPresent();
    }

    /** Requires a claim's sequence number and mark to come from a write that was not rejected. */
    private static void checkDescribedWrites(BrokerHistory history, FirstFinding finding) {
        Map<Long, Write> byMark = new HashMap<>();
        history.copies(Write.class).forEach((write, copies) -> {
            if (copies.stream().anyMatch(BrokerOperation::mayHaveApplied)) {
                byMark.put(write.offset(), write);
            }
        });
        for (BrokerOperation operation : history.operations()) {
            if (operation.action() instanceof Describe claim && claim.sequence() > 0) {
                Write write = byMark.get(claim.mark());
                if (write == null || write.token() != claim.token() || write.sequence() != claim.sequence()) {
                    finding.violation(
                            Rule.REFUSED_APPLIED,
                            "no accepted write has this token, sequence and mark",
                            List.of(operation));
                }
            }
        }
    }

    /** Requires that no later description shows a claim that would have permitted a fenced write. */
    private static void checkFenced(BrokerHistory history, FirstFinding finding) {
        Map<Long, List<BrokerOperation>> fencedByToken = new HashMap<>();
        for (BrokerOperation operation : history.operations()) {
            if (operation.action() instanceof Write write && operation.status() == Status.FENCED) {
                fencedByToken
                        .computeIfAbsent(write.token(), token -> new ArrayList<>())
                        .add(operation);
            } else if (operation.action() instanceof Describe claim) {
                for (BrokerOperation fenced : fencedByToken.getOrDefault(claim.token(), List.of())) {
                    if (fenced.returnedNanos() < operation.invokedNanos() && sequence(fenced) > claim.sequence()) {
                        finding.violation(
                                Rule.WRONGLY_FENCED, "the claim permitted the write", List.of(fenced, operation));
                    }
                }
            }
        }
    }

    private static long sequence(BrokerOperation operation) {
        return operation.action() instanceof Write write
                ? write.sequence()
                : ((Describe) operation.action()).sequence();
    }

    /** Returns a description of the claim at the revision, if there was a claim, and the operation. */
    private static List<BrokerOperation> withClaim(BrokerHistory history, long revision, BrokerOperation operation) {
        return Stream.concat(history.claimAt(revision).stream(), Stream.of(operation))
                .toList();
    }
}
