package io.tidemark.advice.verdict;

import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.BrokerVerdict.Member;
import io.tidemark.core.protocol.verdict.MemberReport;
import io.tidemark.core.protocol.verdict.MemberReport.Forecast;
import io.tidemark.core.protocol.verdict.MemberReport.Peer;
import io.tidemark.core.protocol.verdict.RejectedClient;
import io.tidemark.core.protocol.verdict.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Combines the reports of one broker's members. It has no rules about promotions: a broker is protected if every member
 * forecasts that for itself, and the reports account for every replica that the master has or has lost.
 */
public final class Verdicts {
    /*
     * A forecast is a member's dry run of the decision that it would make at its promotion or restart. Nodes only combine forecasts. A
     * broker is PROTECTED if all of the following hold:
     *
     * - The master that holds the claim reports, and every member's forecast is PROTECTED.
     * - The master's connections and the reporting slaves pair up. Equal links pair first. The rest pair by host and then by count,
     *   because address translation changes links. A slave's report must be newer than its connection.
     * - No member is lost.
     * - The node has received the broker's reports for 10 s, so that none is missing after its restart. If only the master reports, it
     *   waits 15 s, so that slaves can connect.
     *
     * A node adds the exception previous-secret to a report that is signed with a previousSecretKey, before it relays the report.
     */

    /** The age at which a report expires. Members report every 3 s. */
    public static final long FRESH_MILLIS = 10_000;

    private static final String OBSERVING = "observing";

    /** The kinds that a healthy slave has between its start and its first catch-up. */
    private static final Set<String> WHILE_REJOINING = Set.of("disconnected", "lagging", "other-log");

    private final String broker;
    private final RejectedReplicas rejected;
    private final Finding unclaimed;
    private final List<Member> members = new ArrayList<>();

    /** The members that report, and are not in {@link #members} yet. */
    private final List<Heard> live = new ArrayList<>();

    /** The members that no longer report, and are not in {@link #members} yet. */
    private final List<Heard> quiet = new ArrayList<>();

    /** The forecasts of the members that could take over; empty if one is missing. */
    private final List<Forecast> successors = new ArrayList<>();

    /**
     * A broker's claim.
     *
     * @param attached whether its owner has written recently
     */
    public record Claim(long token, String owner, boolean attached, boolean observing) {}

    /**
     * A member's latest report, and the time since it arrived.
     *
     * @param rejoining whether it or its master has only just started, and it has not caught up since
     */
    public record Heard(MemberReport report, long ageMillis, boolean rejoining) {
        public Heard(MemberReport report, long ageMillis) {
            this(report, ageMillis, false);
        }

        /** Returns whether the report describes a running process. */
        public boolean isLive() {
            return !report.stopping() && ageMillis < FRESH_MILLIS;
        }

        public boolean isLiveMaster() {
            return isLive() && report.forecast().isOfMaster();
        }
    }

    private Verdicts(String broker, List<Heard> reports, List<RejectedClient> rejections, Finding unclaimed) {
        this.rejected = new RejectedReplicas(broker, reports, rejections);
        this.unclaimed = rejected.explain(unclaimed);
        this.broker = broker;
        reports.stream()
                .sorted(Comparator.comparing(heard -> heard.report().address()))
                .forEach(heard -> (heard.isLive() ? live : quiet).add(heard));
    }

    /**
     * Returns a broker's verdict.
     *
     * @param claim null if the broker has none
     * @param reports one per member, of any age
     * @param settled whether reports have been collected for long enough that every running member has sent one
     */
    public static BrokerVerdict of(String broker, @Nullable Claim claim, List<Heard> reports, boolean settled) {
        return of(broker, claim, reports, List.of(), settled);
    }

    /** As above, and explains a missing report with the clients that the node rejects. */
    public static BrokerVerdict of(
            String broker,
            @Nullable Claim claim,
            List<Heard> reports,
            List<RejectedClient> rejections,
            boolean settled) {
        return new Verdicts(broker, reports, rejections, Finding.NO_CLAIM).combine(claim, settled);
    }

    /**
     * Returns the verdict of a broker that only the name server knows.
     *
     * @param inPilot whether the members that name it only observe, so that it is no cause for an alert
     */
    public static BrokerVerdict notCovered(String broker, boolean inPilot) {
        return notCovered(broker, inPilot, List.of());
    }

    /** As above, and explains the missing reports with the clients that the node rejects. */
    public static BrokerVerdict notCovered(String broker, boolean inPilot, List<RejectedClient> rejections) {
        Finding finding = new RejectedReplicas(broker, List.of(), rejections).explain(Finding.notCovered(broker));
        return new BrokerVerdict(
                broker,
                finding.verdict(),
                finding.kind(),
                finding.cause(),
                finding.remedy(),
                "failover",
                inPilot,
                -1,
                -1,
                List.of(),
                List.of());
    }

    /** Returns the verdict of a broker without a claim, whose slaves are still connected to their first master. */
    public static BrokerVerdict awaitingMaster(String broker, List<Heard> reports) {
        return new Verdicts(broker, reports, List.of(), Finding.AWAITING_MASTER).combine(null, true);
    }

    /** Whether only the observe mode stands between a verdict and {@code PROTECTED}. */
    public static boolean onlyObserves(BrokerVerdict verdict) {
        return verdict.kind().equals(OBSERVING);
    }

    private BrokerVerdict combine(@Nullable Claim claim, boolean settled) {
        boolean observing = (claim == null || claim.observing())
                && live.stream().allMatch(heard -> heard.report().mode().equals("observe"));
        List<String> skipped = live.stream()
                .flatMap(heard -> heard.report().forecast().skippedGroups().stream())
                .distinct()
                .sorted()
                .toList();
        Heard master = claim == null
                ? null
                : take(
                        live,
                        heard -> heard.report().forecast().isOfMaster()
                                && heard.report().forecast().token() == claim.token());
        Finding finding = master == null ? withoutMaster(claim) : withMaster(master);
        boolean alone = master != null && members.size() == 1;
        if ((finding.verdict() == Verdict.PROTECTED || finding.kind().equals(OBSERVING)) && !settled) {
            finding = Finding.SETTLING;
        }
        Optional<Forecast> worst = successors.stream().anyMatch(forecast -> forecast.repeatsWith() < 0)
                ? Optional.empty()
                : successors.stream()
                        .max(Comparator.comparingLong(Forecast::repeatsWith)
                                .thenComparingLong(Forecast::repeatsWithout));
        return new BrokerVerdict(
                broker,
                finding.verdict(),
                finding.kind(),
                finding.cause() + (alone ? " The broker has no slave, so it is judged by its restart." : ""),
                finding.remedy(),
                alone ? "restart" : "failover",
                observing,
                worst.map(Forecast::repeatsWithout).orElse(-1L),
                worst.map(Forecast::repeatsWith).orElse(-1L),
                skipped,
                members);
    }

    /** Lists the members. The missing master is the cause, because the slaves' forecasts may only be its effects. */
    private Finding withoutMaster(@Nullable Claim claim) {
        Finding finding = unclaimed;
        Heard rival = take(live, heard -> heard.report().forecast().isOfMaster());
        if (rival != null) {
            finding = unmatched(rival.report(), List.of());
            add(rival, "reporting", finding);
        } else if (claim != null) {
            finding = addOwner(claim);
        }
        live.forEach(heard -> add(heard, "reporting", Finding.of(heard.report())));
        quiet.forEach(this::addLeft);
        return finding;
    }

    private Finding addOwner(Claim claim) {
        Predicate<Heard> isOwner = heard -> heard.report().address().equals(claim.owner());
        Finding down = Finding.noMaster(claim.owner());
        if (live.stream().anyMatch(isOwner)) {
            return down;
        }
        Finding silent = live.isEmpty() && quiet.isEmpty()
                ? Finding.noReports(claim.owner())
                : Finding.silentMaster(claim.owner());
        Heard last = take(quiet, isOwner);
        boolean stopped = last != null
                && last.report().stopping()
                && last.report().forecast().token() == claim.token();
        Finding finding = rejected.explain(claim.attached() && !stopped ? silent : down, claim.owner());
        if (last == null) {
            addUnheard(claim.owner(), "master", "silent", finding);
        } else {
            add(last, stopped ? "stopped" : "silent", finding);
        }
        return finding;
    }

    private Finding withMaster(Heard master) {
        add(master, "reporting", Finding.of(master.report()));
        List<Peer> connected = new ArrayList<>();
        List<Peer> lost = new ArrayList<>();
        master.report().peers().forEach(peer -> (peer.connected() ? connected : lost).add(peer));

        // Address translation changes the port or the whole address. The numbers of both ends must still agree.
        match(master, connected, (peer, link) -> peer.link().equals(link));
        match(master, connected, (peer, link) -> !has(lost, link) && sameHost(peer.link(), link));
        match(master, connected, (peer, link) -> !has(lost, link));
        connected.forEach(peer -> addSilent(master, peer));
        live.forEach(heard -> add(heard, "reporting", unmatched(heard.report(), lost)));
        quiet.forEach(this::addLeft);
        addLost(lost);

        if (members.size() == 1) {
            successors.add(master.report().forecast());
        }
        // An observer's operator knows that it observes, and needs to learn what else is wrong.
        return first(member -> member.verdict() == Verdict.UNPROTECTED
                        && !member.kind().equals(OBSERVING))
                .or(() -> first(member -> member.verdict() == Verdict.UNKNOWN))
                .or(() -> first(member -> member.verdict() == Verdict.UNPROTECTED))
                .orElse(members.size() == 1 ? Finding.RESTART : Finding.FAILOVER);
    }

    /** Lists the slaves that account for a connection. */
    private void match(Heard master, List<Peer> connected, BiPredicate<Peer, String> fits) {
        // The newest connection has the fewest candidates.
        for (Peer peer : connected.stream()
                .sorted(Comparator.comparingLong(Peer::sinceMillis))
                .toList()) {
            Heard slave = take(
                    live,
                    heard -> !heard.report().forecast().isOfMaster()
                            && !heard.report().link().isEmpty()
                            && isFromConnection(heard, master, peer)
                            && fits.test(peer, heard.report().link()));
            if (slave != null) {
                connected.remove(peer);
                successors.add(slave.report().forecast());
                add(slave, "reporting", Finding.of(slave.report()));
            }
        }
    }

    /** Lists a connected replica without a report, under its address for clients if an earlier report has that. */
    private void addSilent(Heard master, Peer peer) {
        successors.clear();
        if (live.stream()
                .anyMatch(heard -> heard.report().link().equals(peer.link()) || hasLost(heard, master, peer))) {
            return; // listed as unmatched
        }
        Heard last = take(quiet, heard -> heard.report().link().equals(peer.link()));
        if (last == null
                && quiet.stream().filter(heard -> isOnHost(heard, peer)).count() == 1) {
            last = take(quiet, heard -> isOnHost(heard, peer));
        }
        if (last != null && last.report().stopping() && isFromConnection(last, master, peer)) {
            addLeft(last); // RocketMQ is still shutting down
            return;
        }
        String address = last == null ? peer.link() : last.report().address();
        Finding finding = peer.sinceMillis() < FRESH_MILLIS / 2
                ? Finding.connecting(address)
                : rejected.of(address)
                        .map(rejection -> Finding.rejectedSlave(address, rejection))
                        .orElse(
                                last != null && last.report().link().equals(peer.link())
                                        ? Finding.cutOffSlave(address)
                                        : Finding.silentSlave(address));
        addUnheard(address, "slave", "silent", finding);
    }

    /** Lists the lost replicas that only the master remembers. Each other unconnected member accounts for one. */
    private void addLost(List<Peer> lost) {
        List<Heard> listed = Stream.concat(live.stream(), quiet.stream()).toList();
        lost.stream()
                .sorted(Comparator.comparing(peer -> listed.stream().noneMatch(heard -> isOnHost(heard, peer))))
                .skip(listed.size())
                .forEach(peer -> addUnheard(peer.link(), "slave", "vanished", left(peer.link(), false)));
    }

    /** Explains a reporting member that is neither the claim's owner nor one of its replicas. Never protected. */
    private static Finding unmatched(MemberReport report, List<Peer> lost) {
        Forecast forecast = report.forecast();
        if (forecast.role().equals("slave") && (report.link().isEmpty() || has(lost, report.link()))) {
            return Finding.disconnected(report.address());
        }
        if (forecast.outcome() != Verdict.PROTECTED && !forecast.kind().equals(OBSERVING)) {
            return Finding.of(report);
        }
        return forecast.isOfMaster() ? Finding.withoutClaim(report.address()) : Finding.connecting(report.address());
    }

    private Optional<Finding> first(Predicate<Member> wanted) {
        return members.stream()
                .filter(wanted)
                .findFirst()
                .map(member -> new Finding(member.verdict(), member.kind(), member.cause(), member.remedy()));
    }

    private void addLeft(Heard heard) {
        Finding finding = left(heard.report().address(), heard.report().stopping());
        add(heard, finding.kind(), finding);
    }

    private Finding left(String address, boolean cleanly) {
        return rejected.explain(Finding.left(broker, address, cleanly), address);
    }

    private void add(Heard heard, String state, Finding found) {
        MemberReport report = heard.report();
        boolean isRejoining =
                heard.rejoining() && report.forecast().role().equals("slave") && WHILE_REJOINING.contains(found.kind());
        Finding finding = isRejoining ? Finding.rejoining(report.address()) : found;
        members.add(new Member(
                report.address(),
                report.forecast().role(),
                state,
                report.mode(),
                report.pluginVersion(),
                report.rocketMqVersion(),
                heard.isLive() ? report.forecast().behindMillis() : -1,
                heard.ageMillis(),
                finding.verdict(),
                finding.kind(),
                finding.cause(),
                finding.remedy()));
    }

    private void addUnheard(String address, String role, String state, Finding finding) {
        members.add(new Member(
                address,
                role,
                state,
                "",
                "",
                "",
                -1,
                -1,
                finding.verdict(),
                finding.kind(),
                finding.cause(),
                finding.remedy()));
    }

    /** Removes and returns the first match. */
    private static @Nullable Heard take(List<Heard> reports, Predicate<Heard> wanted) {
        Optional<Heard> found = reports.stream().filter(wanted).findFirst();
        found.ifPresent(reports::remove);
        return found.orElse(null);
    }

    /** A report from before the connection may be an earlier process's. */
    private static boolean isFromConnection(Heard slave, Heard master, Peer peer) {
        return slave.ageMillis() - master.ageMillis() <= peer.sinceMillis();
    }

    /** A slave reports the end of its connection while the last report of a killed master still lists it. */
    private static boolean hasLost(Heard slave, Heard master, Peer peer) {
        return slave.report().link().isEmpty() && isOnHost(slave, peer) && slave.ageMillis() < master.ageMillis();
    }

    private static boolean has(List<Peer> peers, String link) {
        return peers.stream().anyMatch(peer -> peer.link().equals(link));
    }

    private static boolean isOnHost(Heard heard, Peer peer) {
        return sameHost(heard.report().address(), peer.link());
    }

    private static boolean sameHost(String one, String other) {
        return one.replaceFirst(":[0-9]+$", "").equals(other.replaceFirst(":[0-9]+$", ""));
    }
}
