package io.tidemark.advice.verdict;

import io.tidemark.advice.verdict.Verdicts.Heard;
import io.tidemark.core.protocol.verdict.MemberReport.Peer;
import io.tidemark.core.protocol.verdict.RejectedClient;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Matches the clients that a node rejects with the replicas of one broker that do not report. */
record RejectedReplicas(String broker, List<Heard> reports, List<RejectedClient> rejections) {
    /*
     * Each node remembers up to 1,024 clients whose TLS handshakes, NODE_STATUS, DESCRIBE_CLAIM or REPORT_MEMBER it has rejected for at
     * least 2 s, until 7 s after the last attempt. Nodes do not relay these, because a rejected plug-in tries all of its servers. A member
     * without a report gets a rejection from its host, or else one that names its broker and comes from no known member's host. Jars send
     * bname in NODE_STATUS for that purpose.
     *
     * These clients are not authenticated, so a rejection changes only cause and remedy, and never adds a broker. If some name a broker,
     * the response also has the list rejections, with address broker cause remedy. brokers check prints that for a broker which has no
     * verdict.
     */

    /** Returns a rejection from the replica's host, or else one for this broker from an address that no replica is known by. */
    Optional<RejectedClient> of(String replica) {
        return rejections.stream()
                .filter(each -> (each.broker().isEmpty() || namesBroker(each)) && isFrom(each, replica))
                .max(Comparator.comparing(this::namesBroker))
                .or(() -> rejections.stream()
                        .filter(each -> namesBroker(each) && addresses().noneMatch(known -> isFrom(each, known)))
                        .findFirst());
    }

    /** Adds the replica's rejection to a finding, if it has one. */
    Finding explain(Finding finding, String replica) {
        return of(replica).map(finding::because).orElse(finding);
    }

    /** As above, for a replica whose address is not known. */
    Finding explain(Finding finding) {
        return rejections.stream()
                .filter(this::namesBroker)
                .findFirst()
                .map(finding::because)
                .orElse(finding);
    }

    private boolean namesBroker(RejectedClient rejection) {
        return rejection.broker().equals(broker);
    }

    private Stream<String> addresses() {
        return reports.stream()
                .map(Heard::report)
                .flatMap(report -> Stream.concat(
                        Stream.of(report.address()), report.peers().stream().map(Peer::link)));
    }

    private static boolean isFrom(RejectedClient rejection, String hostAndPort) {
        return hostAndPort.replaceAll("^\\[|]?:[0-9]+$", "").equals(rejection.address());
    }
}
