package io.tidemark.server.verdict;

import io.tidemark.advice.verdict.UncoveredProgress;
import io.tidemark.advice.verdict.Verdicts;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.MemberReport;
import io.tidemark.core.protocol.verdict.RejectedClient;
import io.tidemark.core.protocol.verdict.Verdict;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The latest report of each member of one broker. Times are from a monotonic clock. Not thread-safe. */
final class Roster {
    /*
     * Nodes remember the members that have stopped reporting. Each member also remembers its lost replication connections, in the file
     * tidemark.peers in storePathRootDir. So a restart of the nodes or the master does not hide a vanished slave.
     *
     * A member that appears after another has fallen silent takes that one's place, as a pod does at a new address. If the new one started
     * first, or there is none, retire the old one.
     *
     * RETIRE_MEMBERS makes the nodes drop the broker's lost members. From then on, retiredMillis is the time since that request instead of
     * -1, and each member forgets the connections that it had lost by then. If a node was cut off or a member was down, the request may
     * have to be repeated. With DLedger, also remove the member from dLegerPeers.
     */

    static final int MEMBERS_MAX = 16;

    /** What a report counts for in addition to its body. */
    static final int OVERHEAD_BYTES = 1_024;

    /** A master first sees a slave up to 10 s after its start: RocketMQ waits 5 s to reconnect, and 5 s to acknowledge. */
    private static final long ALONE_SETTLE_MILLIS = 15_000;

    /** A restarted member has a table as old as its downtime until its first copy, which would dominate a week's figures. */
    private static final long CATCH_UP_MILLIS = 30_000;

    /** How long a slave may take to connect, cut its log back and catch up, before that counts as a fault. */
    private static final long REJOIN_MILLIS = 30_000;

    /** After a master's start, consumers work off their backlog, and a slave's next copy can take a minute. */
    private static final long MASTER_CATCH_UP_MILLIS = 65_000;

    /** By address, in the order of their first reports. */
    private final Map<String, Seat> seats = new LinkedHashMap<>();

    /** Since when reports have arrived without a gap. */
    private long listeningSinceMillis;

    private OptionalLong retiredAtMillis = OptionalLong.empty();

    private static final class Seat {
        final long joinedMillis;
        MemberReport report;
        long receivedMillis;

        /** When the process started, unless it may have run before this node listened. */
        OptionalLong restartedMillis = OptionalLong.empty();

        int bytes;
        OptionalLong previousSession = OptionalLong.empty();

        /** Whether this member has taken the place of one at another address. */
        boolean isReplacement;

        /** The first replication connection of this process. A restart of the master ends it. */
        String firstLink = "";

        /** Until when it may still be joining its master; a time in the past once it has. */
        long rejoinsUntilMillis;

        Seat(MemberReport report, long nowMillis) {
            this.report = report;
            this.joinedMillis = nowMillis;
        }

        boolean isLive(long nowMillis) {
            return new Verdicts.Heard(report, nowMillis - receivedMillis).isLive();
        }

        boolean isLiveMaster(long nowMillis) {
            return new Verdicts.Heard(report, nowMillis - receivedMillis).isLiveMaster();
        }

        boolean hasRestartedWithin(long millis, long nowMillis) {
            return restartedMillis.isPresent() && nowMillis - restartedMillis.getAsLong() < millis;
        }

        boolean hasItsFirstMaster(long nowMillis) {
            return isLive(nowMillis)
                    && !report.mode().equals("forced-observe")
                    && report.forecast().role().equals("slave")
                    && !firstLink.isEmpty()
                    && report.link().equals(firstLink);
        }

        boolean isFresh(long nowMillis) {
            return nowMillis - receivedMillis < Verdicts.FRESH_MILLIS;
        }

        /** Reports that different nodes relay can overtake each other. */
        boolean supersedes(MemberReport other) {
            return other.session() == report.session()
                    ? other.sequence() <= report.sequence()
                    : previousSession.equals(OptionalLong.of(other.session()));
        }
    }

    /**
     * Keeps a report unless the member has a newer one.
     *
     * @return false if the broker has too many members, or the report needs more than {@code freeBytes} of further memory
     */
    boolean add(MemberReport report, int bodyBytes, long freeBytes, long nowMillis) {
        dropReplaced(nowMillis);
        Seat seat = seats.get(report.address());
        if (seat != null && seat.isFresh(nowMillis) && seat.supersedes(report)) {
            return true;
        }
        int bytes = OVERHEAD_BYTES + bodyBytes;
        if (seat == null ? bytes > freeBytes || seats.size() == MEMBERS_MAX : bytes - seat.bytes > freeBytes) {
            return false;
        }
        if (seats.values().stream().noneMatch(each -> each.isFresh(nowMillis))) {
            listeningSinceMillis = nowMillis;
        }
        boolean hasChanged = seat == null
                || seat.report.session() != report.session()
                || !seat.report.forecast().role().equals(report.forecast().role());
        if (seat == null) {
            seat = new Seat(report, nowMillis);
            // A member that was running would have reported by now. This one has just got the plug-in, or a new
            // address.
            if (seats.values().stream().anyMatch(other -> nowMillis - other.joinedMillis >= Verdicts.FRESH_MILLIS)) {
                seat.restartedMillis = OptionalLong.of(nowMillis);
            }
            seats.put(report.address(), seat);
        } else if (seat.report.session() != report.session()) {
            seat.previousSession = OptionalLong.of(seat.report.session());
            seat.restartedMillis = OptionalLong.of(nowMillis);
            seat.firstLink = "";
        }
        if (seat.firstLink.isEmpty()) {
            seat.firstLink = report.link();
        }
        seat.report = report;
        seat.receivedMillis = nowMillis;
        seat.bytes = bytes;
        trackRejoin(seat, hasChanged, nowMillis);
        return true;
    }

    /** @param hasChanged whether the seat's report is the first of a process or a role */
    private void trackRejoin(Seat seat, boolean hasChanged, long nowMillis) {
        MemberReport.Forecast forecast = seat.report.forecast();
        if (hasChanged) {
            (forecast.role().endsWith("master") ? seats.values() : List.of(seat))
                    .forEach(each -> each.rejoinsUntilMillis = nowMillis + REJOIN_MILLIS);
        }
        boolean isReady =
                forecast.outcome() == Verdict.PROTECTED || forecast.kind().equals("observing");
        if (isReady && !seat.report.link().isEmpty()) {
            seat.rejoinsUntilMillis = nowMillis;
        }
    }

    /** Whether a report that has just been added is its member's latest, and shows its usual state. */
    boolean isTypical(MemberReport report, long nowMillis) {
        Seat seat = seats.get(report.address());
        return seat != null
                && seat.report.equals(report)
                && hasLiveMaster(nowMillis)
                && !seat.hasRestartedWithin(CATCH_UP_MILLIS, nowMillis)
                && seats.values().stream()
                        .noneMatch(each -> each.isLiveMaster(nowMillis)
                                && each.hasRestartedWithin(MASTER_CATCH_UP_MILLIS, nowMillis));
    }

    /** Without one, a slave compares its table with offsets that no longer move, and finds nothing at stake. */
    private boolean hasLiveMaster(long nowMillis) {
        return seats.values().stream().anyMatch(seat -> seat.isLiveMaster(nowMillis));
    }

    /** A member that first reports after another's last report is that member at a new address, as with a pod. */
    private void dropReplaced(long nowMillis) {
        for (Seat old : List.copyOf(seats.values())) {
            if (!old.isLive(nowMillis)) {
                seats.values().stream()
                        .filter(seat -> !seat.isReplacement && seat.joinedMillis > old.receivedMillis)
                        .findFirst()
                        .ifPresent(successor -> {
                            successor.isReplacement = true;
                            seats.remove(old.report.address());
                        });
            }
        }
    }

    /** Drops the members that no longer report, and the peers that the others have lost until now. */
    void retire(long nowMillis) {
        seats.values().removeIf(seat -> !seat.isLive(nowMillis));
        retiredAtMillis = OptionalLong.of(nowMillis);
    }

    /** Returns the time since the last {@link #retire}, or -1. */
    long retiredMillis(long nowMillis) {
        return retiredAtMillis.isPresent() ? nowMillis - retiredAtMillis.getAsLong() : -1;
    }

    boolean hasLiveMember(long nowMillis) {
        return seats.values().stream().anyMatch(seat -> seat.isLive(nowMillis));
    }

    List<MemberReport> reports() {
        return seats.values().stream().map(seat -> seat.report).toList();
    }

    long bytes() {
        return seats.values().stream().mapToLong(seat -> seat.bytes).sum();
    }

    BrokerCheck check(String broker, Verdicts.@Nullable Claim claim, List<RejectedClient> rejections, long nowMillis) {
        dropReplaced(nowMillis);
        List<Verdicts.Heard> reports = seats.values().stream()
                .map(seat -> new Verdicts.Heard(
                        retiredAtMillis.isPresent()
                                ? seat.report.withoutPeersLostFor(seat.receivedMillis - retiredAtMillis.getAsLong())
                                : seat.report,
                        nowMillis - seat.receivedMillis,
                        nowMillis < seat.rejoinsUntilMillis))
                .toList();
        long settleMillis = seats.size() == 1 ? ALONE_SETTLE_MILLIS : Verdicts.FRESH_MILLIS;
        boolean settled = nowMillis - listeningSinceMillis >= settleMillis;
        boolean awaitsMaster = claim == null
                && !seats.isEmpty()
                && seats.values().stream().allMatch(seat -> seat.hasItsFirstMaster(nowMillis));
        BrokerVerdict verdict = awaitsMaster
                ? Verdicts.awaitingMaster(broker, reports)
                : Verdicts.of(broker, claim, reports, rejections, settled);
        return new BrokerCheck(
                verdict,
                UncoveredProgress.of(reports),
                verdict.verdict() == Verdict.PROTECTED || Verdicts.onlyObserves(verdict),
                null);
    }
}
