package io.tidemark.server.guard;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import io.tidemark.advice.spelling.NearestName;
import io.tidemark.advice.spelling.ShellWord;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.BrokerListBody.Broker;
import io.tidemark.core.protocol.lag.BrokerCatalog;
import io.tidemark.core.text.Words;
import io.tidemark.server.guard.OperatorChange.Target;
import io.tidemark.server.lag.LagView;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.table.ChangeKind;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Decides whether an operator's change can take effect on the site, as this node knows the site at one moment. */
final class ChangeRules {

    private static final String QUEUE_IT = "add --queue-if-absent (in Java, call queueIfAbsent())";

    /** A master in contact writes at least every 1.5 s. It is listed as attached for longer, which would let too many changes wait. */
    private static final long SILENT_MILLIS = 3_000;

    /** The brokers that have a claim, by their names in the table. */
    private final Map<String, Broker> claimed;

    private final Predicate<Broker> isForcedToObserve;
    private final Predicate<String> isForgotten;
    private final Set<String> neighbours;
    private final LagView reports;
    private final BrokerNames names;

    /** @param neighbours the brokers that the plug-in has found in its RocketMQ clusters, by the names that clients see */
    ChangeRules(
            List<Broker> claimed,
            Predicate<Broker> isForcedToObserve,
            Predicate<String> isForgotten,
            Set<String> neighbours,
            LagView reports,
            BrokerNames names) {
        this.claimed = claimed.stream()
                .collect(toMap(broker -> broker.defaultBroker() ? "" : broker.broker(), Function.identity()));
        this.isForcedToObserve = isForcedToObserve;
        this.isForgotten = isForgotten;
        this.neighbours = neighbours;
        this.reports = reports;
        this.names = names;
    }

    /** Returns the brokers that have a claim, by their names in the table. */
    Set<String> claimedBrokers() {
        return claimed.keySet();
    }

    /** @param committers finds a connected client that commits to any of some rows */
    Optional<ChangeObjection> objection(
            OperatorChange change, TableFacts table, Function<Set<String>, Optional<Committers.Running>> committers) {
        return observing(change)
                .or(() -> absent(change))
                .or(() -> lacking(change, table))
                .or(() -> overwritten(change, committers));
    }

    private Optional<ChangeObjection> observing(OperatorChange change) {
        List<String> observers = claimedBrokers(change, (broker, target) -> broker.observing());
        return observers.isEmpty()
                ? Optional.empty()
                : Optional.of(new ChangeObjection(() -> whyObserving(change, observers), false));
    }

    private String whyObserving(OperatorChange change, List<String> observers) {
        List<String> forced = claimedBrokers(change, (broker, target) -> isForcedToObserve.test(broker));
        List<String> gone = claimedBrokers(change, (broker, target) -> broker.observing() && !broker.attached());
        String reason;
        if (!forced.isEmpty()) {
            reason = "the plug-in of " + Words.some(forced)
                    + " only observes, because it was not tested with that RocketMQ"
                    + " release, so it takes no changes from Tidemark. Use mqadmin on the broker, or install a newer"
                    + " plug-in, or set tidemarkAllowRelease and restart the broker";
        } else if (observers.size() == 1) {
            reason = observers.get(0) + " runs with tidemarkMode=observe, so it takes no changes from Tidemark."
                    + " Use mqadmin on the broker, or set tidemarkMode=full and restart it";
        } else {
            reason = Words.some(observers) + " run with tidemarkMode=observe, so they take no changes from Tidemark."
                    + " Use mqadmin on those brokers, or set tidemarkMode=full and restart them";
        }
        return gone.isEmpty() ? reason : reason + ". " + ifGone(gone.get(0));
    }

    private static String ifGone(String broker) {
        return "If " + broker + " is gone for good, run 'tidemark brokers forget " + ShellWord.quoted(broker)
                + " --delete-positions'";
    }

    /**
     * Nothing orders a change that waits for a master and the changes made at that master meanwhile. A slave that acts as master can
     * serve a reset, but the returning master would bring deleted offsets back.
     */
    private Optional<ChangeObjection> absent(OperatorChange change) {
        List<String> absent =
                claimedBrokers(change, (broker, target) -> isSilent(broker) || (broker.acting() && target.removes()));
        if (absent.isEmpty() || change.queueIfAbsent()) {
            return Optional.empty();
        }
        return Optional.of(new ChangeObjection(
                () -> "the master of " + Words.some(absent)
                        + " is not in contact with Tidemark, so the change cannot take effect now."
                        + " If the master runs, use mqadmin, or else wait until it is attached. To store the change until then, "
                        + QUEUE_IT + ". " + ifGone(absent.get(0)),
                true));
    }

    private static boolean isSilent(Broker broker) {
        return !broker.attached() || broker.lastWriteAgeMillis() >= SILENT_MILLIS;
    }

    private List<String> claimedBrokers(OperatorChange change, BiPredicate<Broker, Target> chosen) {
        return change.targets().stream()
                .flatMap(
                        target -> Optional.ofNullable(claimed.get(target.broker()))
                                .filter(broker -> chosen.test(broker, target))
                                .stream())
                .map(Broker::broker)
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * A group keeps its positions in queues that its topic has lost. They must not block a change of the whole group, so such a
     * position counts only if the operator asks to create it, or if the change has no other.
     */
    private Optional<ChangeObjection> lacking(OperatorChange change, TableFacts table) {
        List<Target> targets = change.targets();
        BitSet lacking = new BitSet();
        BitSet mistaken = new BitSet();
        for (int i = 0; i < targets.size(); i++) {
            Target target = targets.get(i);
            if (lack(change, target, table).isPresent()) {
                lacking.set(i);
                mistaken.set(i, change.kind() != ChangeKind.UNDO && !table.has(target.key()));
            }
        }
        // An import comes in batches, and one batch says nothing about the others.
        boolean lacksAll = lacking.cardinality() == targets.size() && change.kind() != ChangeKind.IMPORT;
        BitSet counted = lacksAll ? lacking : mistaken;
        return counted.stream()
                .boxed()
                .findFirst()
                .flatMap(first -> lack(change, targets.get(first), table))
                .map(reason -> new ChangeObjection(reason, true, counted));
    }

    /** Returns the description of what the site lacks for a target. */
    private Optional<Supplier<String>> lack(OperatorChange change, Target target, TableFacts table) {
        if (target.removes()) {
            return Optional.empty();
        }
        Broker broker = claimed.get(target.broker());
        if (broker != null) {
            return reports.catalog(target.broker(), isSilent(broker))
                    .flatMap(catalog -> lackAtBroker(change, target, catalog));
        }
        // An import may precede the plug-in's return. A clone lists no positions, so one forgotten broker would block
        // it on all.
        boolean isExempt = change.kind() == ChangeKind.IMPORT || change.kind() == ChangeKind.CLONE;
        if (isForgotten.test(target.broker()) && !isExempt && !change.queueIfAbsent()) {
            return Optional.of(() -> withoutPlugin(target, " no longer has the plug-in"));
        }
        boolean mayBeAny = claimed.isEmpty() || change.queueIfAbsent() || !change.namesPositions();
        return mayBeAny || isKnown(change, target, table)
                ? Optional.empty()
                : Optional.of(() -> unknownBroker(target, table));
    }

    /**
     * Whether a broker without the plug-in is a place for a target. Only direct clients read such a position, so their group must have been
     * there. An import may precede the plug-in on a broker of the site.
     */
    private boolean isKnown(OperatorChange change, Target target, TableFacts table) {
        if (change.kind() == ChangeKind.IMPORT && neighbours.contains(names.told(target.broker()))) {
            return true;
        }
        String row = target.key().row();
        Set<String> brokers = table.brokersLike(row);
        return brokers.contains(target.broker())
                || (table.hasGroupOnBrokerOf(row) && brokers.stream().noneMatch(claimed::containsKey));
    }

    private String withoutPlugin(Target target, String state) {
        return names.told(target.broker()) + state
                + ", so its consumers would not get the change. Use mqadmin on that broker. If group "
                + RowKey.group(target.key().row()) + " is going to commit directly to Tidemark, " + QUEUE_IT;
    }

    private String unknownBroker(Target target, TableFacts table) {
        String row = target.key().row();
        String name = names.told(target.broker());
        if (neighbours.contains(name)) {
            return withoutPlugin(target, " has no plug-in");
        }
        List<String> actual = table.brokersLike(row).stream().map(names::told).toList();
        List<String> known =
                claimed.values().stream().map(Broker::broker).sorted().toList();
        return (target.broker().isEmpty() ? "the default broker, " + name + "," : "the broker " + name)
                + " is unknown to this site's attached brokers, so no consumer would get the change. "
                + (actual.isEmpty()
                        ? "The site has " + Words.some(known) + "." + suggestion(name, known)
                        : "Group " + RowKey.group(row) + " reads " + RowKey.topic(row) + " on " + Words.some(actual)
                                + ".")
                + " Name the right broker. If " + name + " is right, and has direct clients or no plug-in yet, "
                + QUEUE_IT;
    }

    private Optional<Supplier<String>> lackAtBroker(OperatorChange change, Target target, BrokerCatalog catalog) {
        String row = target.key().row();
        String broker = names.told(target.broker());
        String group = RowKey.group(row);
        Set<String> groups = catalog.groups();
        if (groups != null && !groups.contains(group)) {
            return Optional.of(() -> broker + " has no group " + group + ", and does not create groups by itself."
                    + suggestion(group, groups)
                    + " Correct the name, or create the group with 'mqadmin updateSubGroup' first");
        }
        // RocketMQ creates a group's retry topics when it needs them.
        if (change.kind() == ChangeKind.CLONE || RowKey.isOfDerivedTopic(row)) {
            return Optional.empty();
        }
        String topic = RowKey.topic(row);
        long queues = catalog.queues().getOrDefault(topic, 0L);
        if (queues == 0) {
            return Optional.of(() -> broker + " has no topic " + topic + "."
                    + suggestion(topic, catalog.queues().keySet())
                    + " Correct the name, or create the topic with 'mqadmin updateTopic' first");
        }
        int queueId = target.key().queueId();
        return queueId < queues
                ? Optional.empty()
                : Optional.of(() -> "topic " + topic + " has only the queues 0 to " + (queues - 1) + " on " + broker
                        + ", so no consumer reads queue " + queueId + ". Choose one of those queues");
    }

    private static String suggestion(String wrong, Collection<String> names) {
        return NearestName.likely(wrong, List.copyOf(names))
                .map(meant -> " Did you mean " + meant + "?")
                .orElse("");
    }

    /** A set or an import that reaches no broker with the plug-in is an ordinary commit. */
    private Optional<ChangeObjection> overwritten(
            OperatorChange change, Function<Set<String>, Optional<Committers.Running>> committers) {
        Predicate<Target> isClaimed = target -> claimed.containsKey(target.broker());
        if (!change.isCommit() || change.targets().stream().anyMatch(isClaimed)) {
            return Optional.empty();
        }
        return committers
                .apply(change.targets().stream()
                        .map(target -> target.key().row())
                        .collect(toSet()))
                .map(running -> new ChangeObjection(
                        () -> "a client at " + running.address() + " commits the offsets of group "
                                + RowKey.group(running.row())
                                + " in " + RowKey.topic(running.row()) + ", and would overwrite the change."
                                + " Stop the group's consumers first, or " + resetInstead(change, running.row()),
                        true));
    }

    private String resetInstead(OperatorChange change, String row) {
        if (change.kind() == ChangeKind.IMPORT) {
            return "import with --reset and then restart them";
        }
        List<Target> ofRow = change.targets().stream()
                .filter(target -> target.key().row().equals(row))
                .toList();
        long offset = ofRow.get(0).offset();
        List<String> queueIds = ofRow.stream()
                .filter(target -> target.offset() == offset)
                .map(target -> Integer.toString(target.key().queueId()))
                .toList();
        String broker = RowKey.broker(row);
        return "run this and then restart them: tidemark offsets reset --group " + ShellWord.quoted(RowKey.group(row))
                + " --topic " + ShellWord.quoted(RowKey.topic(row))
                + " --queue " + String.join(",", queueIds) + " --to-offset " + offset
                + (broker.isEmpty() ? "" : " --broker " + ShellWord.quoted(broker)) + " --execute";
    }
}
