package io.tidemark.server.verdict;

import io.tidemark.core.protocol.verdict.MemberReport;
import io.tidemark.core.protocol.verdict.Uncovered;
import io.tidemark.core.protocol.verdict.Verdict;
import java.util.List;
import java.util.Map;

/** Builds the reports of protected members, each newer than the one before. */
public final class MemberReports {
    private long sequence;
    private String mode = "full";
    private Map<String, Boolean> neighbours = Map.of();

    public MemberReport master(long token, MemberReport.Peer... peers) {
        return report("m:1", 1, false, token, peers);
    }

    /** Returns the report of a master that has found another broker in its RocketMQ cluster. */
    public MemberReport masterBeside(long token, String neighbour) {
        neighbours = Map.of(neighbour, false);
        return master(token);
    }

    /** Returns the report of a master that observes only because of its RocketMQ release. */
    public MemberReport forcedToObserve(String address, long token) {
        mode = "forced-observe";
        return report(address, 1, false, token);
    }

    /** Returns a master's last report before a clean stop. */
    public MemberReport stoppingMaster(long token) {
        return report("m:1", 1, true, token);
    }

    /** The slave's link is its address. */
    public MemberReport slave(String address, long session, boolean stopping) {
        return report(address, session, stopping, 0);
    }

    /** Returns the report of a slave that forecasts a risk of this kind. */
    MemberReport unprotectedSlave(String address, long session, String kind) {
        return report(address, session, false, 0, kind);
    }

    private MemberReport report(
            String address, long session, boolean stopping, long token, MemberReport.Peer... peers) {
        return report(address, session, stopping, token, "", peers);
    }

    private MemberReport report(
            String address, long session, boolean stopping, long token, String kind, MemberReport.Peer... peers) {
        MemberReport.Forecast forecast = new MemberReport.Forecast(
                kind.isEmpty() ? Verdict.PROTECTED : Verdict.UNPROTECTED,
                kind,
                kind,
                "",
                token == 0 ? "slave" : "master",
                token,
                250,
                600,
                4,
                List.of("a.b"));
        return new MemberReport(
                address,
                session,
                ++sequence,
                stopping,
                mode,
                "1",
                "5",
                forecast,
                token == 0 ? address : "",
                List.of(peers),
                token == 0
                        ? List.of()
                        : List.of(new Uncovered("broadcasting", "", "", List.of(), List.of("caches"), 1, -1)),
                Map.of(),
                neighbours,
                null,
                List.of());
    }
}
