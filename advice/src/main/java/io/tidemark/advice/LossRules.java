package io.tidemark.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives a broker's {@link Loss losses} from the settings and releases of its members. Used once. */
final class LossRules {

    private final ReplicaSet replicas;
    private final String broker;
    private final boolean hasController;
    private final boolean hasDledger;
    private final boolean hasSlaves;
    private final List<Loss> found = new ArrayList<>();

    LossRules(ReplicaSet replicas) {
        this.replicas = replicas;
        this.broker = replicas.broker();
        this.hasController = isSetOnAny("enableControllerMode=true");
        this.hasDledger = isSetOnAny("enableDLegerCommitLog=true");
        this.hasSlaves = replicas.hasSlaves();
    }

    private boolean isSetOnAny(String setting) {
        return replicas.replicas().stream()
                .anyMatch(replica -> replica.settings().contains(setting));
    }

    List<Loss> apply() {
        if (possibleMasters().findAny().isEmpty()) {
            return only(Loss.UNKNOWN, "Not known until its master reports.");
        }
        if (hasDledger) {
            release("5\\.[2-5]\\..*")
                    .ifPresent(release -> add(
                            Loss.DLEDGER,
                            "DLedger in " + release,
                            "rocksdb-queues",
                            "After its crash, a replica never delivers some messages of its log",
                            LossRemedy.DLEDGER_REPAIR));
        } else {
            addShortLog();
        }
        if (hasSlaves) {
            release("5\\.5\\.0")
                    .ifPresent(release -> add(
                            "uncopied-offsets",
                            release,
                            "pop-records",
                            "A slave copies no offsets, so a group that starts on it can skip its whole backlog",
                            LossRemedy.UPGRADE));
        }
        return found.isEmpty() ? only("none", allClear()) : found;
    }

    /** Names the risk that no setting of a broker removes. */
    private String allClear() {
        if (hasDledger || !hasSlaves) {
            return "Its settings and release have none of the known risks.";
        }
        return hasController
                ? "Its settings and release have none of the known risks, unless its controller has"
                        + " enableElectUncleanMaster=true, which Tidemark cannot see."
                : "Its master waits for a slave. " + LossRemedy.UNCONFIRMED_READS;
    }

    /** Adds the effects of a next master whose log lacks the tail. */
    private void addShortLog() {
        // RocketMQ 5 waits for no slave with inSyncReplicas=1, even as a SYNC_MASTER.
        Optional<String> early = setting("inSyncReplicas=[01]");
        Optional<String> lag = !hasSlaves
                ? Optional.empty()
                : hasController
                        ? setting("allAckInSyncStateSet=false")
                        : setting("brokerRole=ASYNC_MASTER").or(() -> early);
        // After a power cut, a controller elects the slave. Any other master returns with what it had flushed.
        Optional<String> flush = hasController && hasSlaves ? Optional.empty() : setting("flushDiskType=ASYNC_FLUSH");
        if (lag.isEmpty() && flush.isEmpty()) {
            return;
        }
        String cause = both(lag, flush, ", ");
        String event = "After "
                + both(lag.map(any -> "the promotion of a lagging slave"), flush.map(any -> "a power cut"), " or ");
        boolean isElected = hasController && hasSlaves;
        List<String> replication = isElected || lag.isEmpty()
                ? List.of()
                : Stream.concat(
                                setting("brokerRole=ASYNC_MASTER").map(any -> "brokerRole=SYNC_MASTER").stream(),
                                early.map(any -> "inSyncReplicas=2").stream())
                        .toList();
        LossRemedy remedy =
                isElected ? LossRemedy.ALL_ACKNOWLEDGE : LossRemedy.synchronous(replication, flush.isPresent());
        add(
                Loss.SKIPS,
                cause,
                "slave-reads",
                event + ", consumers that keep running skip new messages",
                hasSlaves && !isElected ? remedy.withUnconfirmedReads() : remedy);
        if (isElected) {
            addTimers(cause, remedy);
        }
        if (!hasController || early.isPresent() || flush.isPresent()) {
            found.add(loss(
                    "lost-tail",
                    cause,
                    false,
                    event + ", the last messages that producers sent successfully are gone",
                    "The full mode does not prevent this.",
                    remedy));
        }
    }

    private void addTimers(String cause, LossRemedy remedy) {
        boolean hasHadOne = setting("timerMessages=true").isPresent();
        if (hasHadOne || setting("timerMessages=false").isEmpty()) {
            setting("timerWheelEnable=true")
                    .ifPresent(timers -> add(
                            "timer-fail-back",
                            cause + ", " + timers,
                            "rocksdb-timers",
                            "A former master that is elected again can lose timer messages"
                                    + (hasHadOne ? "" : ", if you send any"),
                            remedy));
        }
    }

    /** Adds a loss that the full mode prevents, unless the verdict has an exception of this kind. */
    private void add(String kind, String cause, String exception, String problem, LossRemedy remedy) {
        boolean isPrevented = !replicas.exceptions().contains(exception);
        String outlook = !isPrevented
                ? "The full mode does not prevent this until you fix " + exception + "."
                : switch (replicas.protection()) {
                    case ON -> "The full mode is on, and prevents this.";
                    case OFF -> "The full mode would prevent this.";
                    case INTERRUPTED -> "The full mode prevents this while the broker is protected.";
                };
        found.add(loss(kind, cause, isPrevented, problem, outlook, remedy));
    }

    private boolean isProtected() {
        return replicas.protection() == ReplicaSet.Protection.ON;
    }

    private Loss loss(
            String kind, String cause, boolean isPrevented, String problem, String outlook, LossRemedy remedy) {
        return new Loss(
                List.of(broker),
                kind,
                cause,
                isPrevented,
                problem + " (" + cause + "). " + outlook,
                problem + ".",
                outlook,
                !(isPrevented && isProtected()),
                remedy.text(),
                remedy.cost());
    }

    private List<Loss> only(String kind, String text) {
        return List.of(new Loss(List.of(broker), kind, "", false, text, text, "", false, "", ""));
    }

    private Stream<ReplicaSet.Replica> possibleMasters() {
        return replicas.replicas().stream()
                .filter(replica -> !replica.settings().isEmpty())
                .filter(replica ->
                        hasController || hasDledger || !replica.settings().contains("brokerRole=SLAVE"));
    }

    private Optional<String> setting(String pattern) {
        return possibleMasters()
                .flatMap(replica -> replica.settings().stream())
                .filter(setting -> setting.matches(pattern))
                .findFirst();
    }

    private Optional<String> release(String pattern) {
        return replicas.replicas().stream()
                .map(ReplicaSet.Replica::release)
                .filter(version -> version.matches(pattern))
                .findFirst()
                .map("RocketMQ "::concat);
    }

    private static String both(Optional<String> first, Optional<String> second, String between) {
        return Stream.concat(first.stream(), second.stream()).collect(Collectors.joining(between));
    }
}
