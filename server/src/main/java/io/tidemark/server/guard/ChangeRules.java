package io.tidemark.server.guard;

import static java.util.Objects.requireNonNull;

import io.tidemark.advice.spelling.NearestName;
import io.tidemark.advice.spelling.ShellWord;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.BrokerListBody.Broker;
import io.tidemark.core.protocol.lag.BrokerCatalog;
import io.tidemark.core.text.Words;
import io.tidemark.server.guard.OperatorChange.Target;
import io.tidemark.table.ChangeKind;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/**
 * Decides whether an operator's change can take effect whole and exactly, as this node knows the site at one moment. Plans, commands and
 * Java calls all get their decision from {@link #objection}. Not thread-safe.
 */
final class ChangeRules {

    private static final String QUEUE_IT = "add --queue-if-absent (in Java, call queueIfAbsent())";

    private final OperatorChange change;
    private final Site site;
    private final MissedBrokers missed;
    private final OffsetRules offsets;

    ChangeRules(OperatorChange change, Past past, Site site) {
        this.change = change;
        this.site = site;
        this.missed = new MissedBrokers(change, past, site);
        this.offsets = new OffsetRules(change, past, site);
    }

    Optional<ChangeObjection> objection(TableFacts table) {
        return missed.objection(table)
                .or(this::observing)
                .or(this::absent)
                .or(() -> invalid(table))
                .or(this::inexact);
    }

    /** Whether the table can have an objection that an empty table would not. */
    boolean needsTable() {
        return missed.applies() || change.undoes() > 0;
    }

    /**
     * Returns the topics whose facts the decision lacks, by the broker to ask.
     *
     * @param doubt an objection that a newer report may remove
     */
    Map<String, Set<String>> questions(Optional<ChangeObjection> doubt) {
        Map<String, Set<String>> questions = new HashMap<>();
        BiConsumer<String, String> ask = (broker, topic) -> {
            if (site.takesQuestions(broker)
                    && (doubt.isPresent() || site.facts(broker, topic).isEmpty())) {
                questions.computeIfAbsent(broker, first -> new HashSet<>()).add(topic);
            }
        };
        missed.forEachQuestion(ask);
        BitSet doubted = doubt.map(ChangeObjection::lacking).orElse(new BitSet());
        for (int i = 0; i < change.targets().size(); i++) {
            Target target = change.targets().get(i);
            boolean isFirstOfBroker = doubt.isPresent() && !questions.containsKey(target.broker());
            if (site.claimed.containsKey(target.broker())
                    && (doubted.get(i) || isFirstOfBroker || offsets.needsFacts(target))) {
                ask.accept(target.broker(), target.topic());
            }
        }
        return questions;
    }

    private Optional<ChangeObjection> observing() {
        List<String> observers = claimedBrokers((broker, target) -> broker.observing());
        return observers.isEmpty()
                ? Optional.empty()
                : Optional.of(new ChangeObjection(() -> whyObserving(observers), false));
    }

    private String whyObserving(List<String> observers) {
        List<String> forced = claimedBrokers((broker, target) -> site.isForcedToObserve.test(broker));
        List<String> gone = claimedBrokers((broker, target) -> broker.observing() && !broker.attached());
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
    private Optional<ChangeObjection> absent() {
        List<String> absent =
                claimedBrokers((broker, target) -> Site.isSilent(broker) || (broker.acting() && target.removes()));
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

    private List<String> claimedBrokers(BiPredicate<Broker, Target> chosen) {
        return change.targets().stream()
                .flatMap(
                        target -> Optional.ofNullable(site.claimed.get(target.broker()))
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
    private Optional<ChangeObjection> invalid(TableFacts table) {
        List<Target> targets = change.targets();
        BitSet invalid = new BitSet();
        BitSet leftOver = new BitSet();
        for (int i = 0; i < targets.size(); i++) {
            Target target = targets.get(i);
            if (lostQueue(target).isPresent() && (change.kind() == ChangeKind.UNDO || table.has(target.key()))) {
                leftOver.set(i);
            } else {
                invalid.set(i, fault(target, table).isPresent());
            }
        }
        // An import comes in batches, and one batch says nothing about the others.
        if (leftOver.cardinality() == targets.size() && change.kind() != ChangeKind.IMPORT) {
            invalid.or(leftOver);
        }
        return invalid.stream()
                .boxed()
                .findFirst()
                .flatMap(first -> fault(targets.get(first), table))
                .map(reason -> new ChangeObjection(
                        reason,
                        site.claimed.containsKey(
                                targets.get(invalid.nextSetBit(0)).broker()),
                        invalid));
    }

    /** Returns why a target is invalid. */
    private Optional<Supplier<String>> fault(Target target, TableFacts table) {
        return missingBroker(target, table)
                .or(() -> missingGroup(target))
                .or(() -> lostQueue(target))
                .or(() -> offsets.fault(target, table));
    }

    private Optional<Supplier<String>> missingBroker(Target target, TableFacts table) {
        if (target.removes() || site.claimed.containsKey(target.broker()) || change.queueIfAbsent()) {
            return Optional.empty();
        } else if (site.isForgotten.test(target.broker())) {
            return Optional.of(() -> withoutPlugin(target, " no longer has the plug-in") + ". "
                    + ifGone(site.names.told(target.broker())));
        }
        return site.claimed.isEmpty() || !change.namesPositions() || hasDirectClients(target, table)
                ? Optional.empty()
                : Optional.of(() -> unknownBroker(target, table));
    }

    /** Only direct clients read a position on a broker without the plug-in, so their group must have been there. */
    private boolean hasDirectClients(Target target, TableFacts table) {
        String row = target.key().row();
        Set<String> brokers = table.brokersLike(row);
        return brokers.contains(target.broker())
                || (table.hasGroupOnBrokerOf(row) && brokers.stream().noneMatch(site.claimed::containsKey));
    }

    private String withoutPlugin(Target target, String state) {
        return site.names.told(target.broker()) + state
                + ", so its consumers would not get the change. Use mqadmin on that broker. If group "
                + RowKey.group(target.key().row()) + " is going to commit directly to Tidemark, " + QUEUE_IT;
    }

    private String unknownBroker(Target target, TableFacts table) {
        String row = target.key().row();
        String name = site.names.told(target.broker());
        if (site.neighbours.contains(name)) {
            return withoutPlugin(target, " has no plug-in");
        }
        List<String> actual =
                table.brokersLike(row).stream().map(site.names::told).toList();
        List<String> known =
                site.claimed.values().stream().map(Broker::broker).sorted().toList();
        return (target.broker().isEmpty() ? "the default broker, " + name + "," : "the broker " + name)
                + " is unknown to this site's attached brokers, so no consumer would get the change. "
                + (actual.isEmpty()
                        ? "The site has " + Words.some(known) + "." + suggestion(name, known)
                        : "Group " + RowKey.group(row) + " reads " + RowKey.topic(row) + " on " + Words.some(actual)
                                + ".")
                + " Name the right broker. If " + name + " is right, and has direct clients or no plug-in yet, "
                + QUEUE_IT;
    }

    /** An undo cannot have a mistyped name, and may restore the offsets of a deleted group before its consumers create it again. */
    private Optional<Supplier<String>> missingGroup(Target target) {
        return site.catalog(target.broker())
                .filter(any -> !target.removes() && change.kind() != ChangeKind.UNDO)
                .map(BrokerCatalog::groups)
                .filter(groups -> !groups.contains(target.group()))
                .map(groups -> () -> site.names.told(target.broker()) + " has no group " + target.group() + "."
                        + suggestion(target.group(), groups)
                        + " Correct the name, or first create the group: mqadmin updateSubGroup -b "
                        + ShellWord.quoted(requireNonNull(site.claimed.get(target.broker()))
                                .owner()) + " -g " + ShellWord.quoted(target.group()));
    }

    private Optional<Supplier<String>> lostQueue(Target target) {
        // RocketMQ creates a group's retry topics when it needs them.
        return target.removes()
                        || change.kind() == ChangeKind.CLONE
                        || RowKey.isOfRetries(target.key().row())
                ? Optional.empty()
                : site.catalog(target.broker()).flatMap(catalog -> lostQueue(target, catalog));
    }

    private Optional<Supplier<String>> lostQueue(Target target, BrokerCatalog catalog) {
        String broker = site.names.told(target.broker());
        String topic = target.topic();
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

    /** A pull consumer's commit from before a reset has the same bytes as one from after it, so no rule in the broker can tell them apart. */
    private Optional<ChangeObjection> inexact() {
        return change.targets().stream()
                .filter(target -> !target.removes() && !change.terms().riskSkipsOrRepeats())
                .flatMap(target -> site
                        .catalog(target.broker())
                        .filter(any -> !site.isSilent(target.broker()))
                        .map(catalog -> catalog.inexact().get(target.group()))
                        .map(kind -> new ChangeObjection(() -> whyInexact(target, kind), true))
                        .stream())
                .findFirst();
    }

    private String whyInexact(Target target, long kind) {
        String connected =
                " consumers of group " + target.group() + " are connected to " + site.names.told(target.broker());
        return (kind == BrokerCatalog.BROADCASTING
                        ? "broadcasting" + connected
                                + ". Each keeps its own offsets, so the change may move none or only one of them."
                                + " Stop them, and change their local offset files."
                        : "pull or lite pull" + connected
                                + ". They commit late, so they could skip a replay, or get it twice."
                                + " Stop them, make the change, and start them again.")
                + " To change the running group anyway, add --risk-skips-or-repeats (in Java, call riskSkipsOrRepeats())";
    }
}
