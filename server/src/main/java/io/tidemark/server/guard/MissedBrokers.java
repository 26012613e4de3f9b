package io.tidemark.server.guard;

import io.tidemark.advice.spelling.ShellWord;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.ChangeTerms.Reach;
import io.tidemark.core.protocol.lag.TopicFacts;
import io.tidemark.core.text.Words;
import io.tidemark.server.guard.OperatorChange.Target;
import io.tidemark.table.ChangeKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Finds the brokers that a change without {@code --broker} would not reach, although they have one of its topics. */
final class MissedBrokers {

    private static final String RETRY_PREFIX = "%RETRY%";

    private final OperatorChange change;
    private final Site site;

    /** The brokers of the targets, by {@code topic@group}. */
    private final Map<String, Set<String>> listed = new TreeMap<>();

    /** The same by group, if the change is of all topics of its groups. A clone is of its source's topics. */
    private final Map<String, Set<String>> listedByGroup = new TreeMap<>();

    MissedBrokers(OperatorChange change, Past past, Site site) {
        this.change = change;
        this.site = site;
        // A change that was made in Tidemark has reached all brokers that it was meant for.
        if (!change.terms().reach().isWhole()
                || (change.kind() == ChangeKind.UNDO && !past.undone().isOfBroker())) {
            return;
        }
        boolean hasOwnTopics = change.targets().stream()
                .anyMatch(target -> !RowKey.isOfRetries(target.key().row()));
        for (Target target : change.targets()) {
            if (!hasOwnTopics || !RowKey.isOfRetries(target.key().row())) {
                listed.computeIfAbsent(RowKey.topicAtGroup(target.key().row()), first -> new TreeSet<>())
                        .add(target.broker());
            }
            if (change.terms().reach() == Reach.GROUPS) {
                String source = change.terms().sourceGroup();
                listedByGroup
                        .computeIfAbsent(source.isEmpty() ? target.group() : source, first -> new TreeSet<>())
                        .add(target.broker());
            }
        }
    }

    /** Whether the result depends on the table. */
    boolean applies() {
        return !listed.isEmpty();
    }

    /** Passes on each topic whose route is needed, after the broker to ask. */
    void forEachQuestion(BiConsumer<String, String> question) {
        listed.forEach(
                (row, brokers) -> informant(brokers).ifPresent(broker -> question.accept(broker, RowKey.topic(row))));
        listedByGroup.forEach((group, brokers) ->
                informant(brokers).ifPresent(broker -> question.accept(broker, RETRY_PREFIX + group)));
    }

    private Optional<String> informant(Set<String> brokers) {
        return brokers.stream().filter(site::takesQuestions).findFirst();
    }

    /** Returns the master's address of each broker that has a topic. */
    private Optional<Map<String, String>> route(Set<String> brokers, String topic) {
        return informant(brokers)
                .flatMap(broker -> site.facts(broker, topic))
                .map(TopicFacts::route)
                .map(route -> {
                    Map<String, String> masters = new HashMap<>();
                    route.forEach((name, address) -> masters.put(site.names.resolve(name), address));
                    return masters;
                });
    }

    /** Without a route, any broker without the plug-in may have the topic. */
    private Map<String, String> assumedRoute(Set<String> brokers, String topic) {
        Map<String, String> masters = new HashMap<>();
        site.claimed.forEach((broker, claim) -> site.catalog(broker)
                .filter(catalog -> catalog.queues().containsKey(topic))
                .ifPresent(any -> masters.put(broker, claim.owner())));
        if (brokers.stream().anyMatch(site.claimed::containsKey)) {
            site.neighbours.stream()
                    .map(site.names::resolve)
                    .filter(broker -> !site.claimed.containsKey(broker))
                    .forEach(broker -> masters.put(broker, ""));
        }
        return masters;
    }

    Optional<ChangeObjection> objection(TableFacts table) {
        for (Map.Entry<String, Set<String>> row : listed.entrySet()) {
            String topic = RowKey.topic(row.getKey());
            Set<String> brokers = row.getValue();
            Optional<Map<String, String>> route = route(brokers, topic);
            Map<String, String> masters = route.orElseGet(() -> assumedRoute(brokers, topic));
            Set<String> withOffsets = table.brokersLike(row.getKey());
            Set<String> missed = new TreeSet<>(masters.keySet());
            missed.addAll(withOffsets);
            missed.removeIf(broker -> brokers.contains(broker)
                    ? !site.observes(broker) && !(isForgotten(broker) && masters.containsKey(broker))
                    : hasNothingToChange(broker, topic, withOffsets.contains(broker)));
            if (!missed.isEmpty()) {
                boolean isSure = route.isPresent()
                        || missed.stream()
                                .allMatch(broker -> withOffsets.contains(broker) || site.claimed.containsKey(broker));
                String subject =
                        (isSure ? "The topic " + topic + " is" : "The topic " + topic + " may be") + " there too.";
                return objection(
                        new Halves(brokers, missed, withOffsets, masters, topic, RowKey.group(row.getKey())),
                        subject,
                        route.isEmpty());
            }
        }
        for (Map.Entry<String, Set<String>> group : listedByGroup.entrySet()) {
            Map<String, String> masters =
                    route(group.getValue(), RETRY_PREFIX + group.getKey()).orElse(Map.of());
            // A clone lists every broker on which its source has offsets.
            Set<String> withOffsets = change.kind() == ChangeKind.CLONE ? Set.of() : table.brokersOf(group.getKey());
            Set<String> missed = new TreeSet<>(masters.keySet());
            missed.removeIf(site.claimed::containsKey);
            missed.addAll(withOffsets);
            missed.removeAll(group.getValue());
            if (!missed.isEmpty()) {
                String subject = "The group " + group.getKey()
                        + (withOffsets.containsAll(missed)
                                ? " has offsets there too."
                                : " has a retry topic there, so it may read other topics there.");
                return objection(
                        new Halves(group.getValue(), missed, withOffsets, masters, "TOPIC", changed(group.getKey())),
                        subject,
                        false);
            }
        }
        return Optional.empty();
    }

    private String changed(String group) {
        return change.kind() == ChangeKind.CLONE ? change.targets().get(0).group() : group;
    }

    private boolean isForgotten(String broker) {
        return site.isForgotten.test(broker) && !change.queueIfAbsent();
    }

    /** Tidemark knows all offsets of a broker with a claim, and which of them are left from a deleted topic. */
    private boolean hasNothingToChange(String broker, String topic, boolean hasOffsets) {
        return site.claimed.containsKey(broker)
                && ((change.isOfRows() && !hasOffsets)
                        || site.catalog(broker)
                                .filter(catalog -> !catalog.queues().containsKey(topic))
                                .isPresent());
    }

    /** The brokers that one group's change in one topic lists, and those that it would miss. */
    private record Halves(
            Set<String> listed,
            Set<String> missed,
            Set<String> withOffsets,
            Map<String, String> masters,
            String topic,
            String group) {}

    private Optional<ChangeObjection> objection(Halves halves, String subject, boolean mayPass) {
        return Optional.of(new ChangeObjection(
                () -> "the change would not reach "
                        + Words.some(halves.missed().stream()
                                .map(broker -> site.names.told(broker) + " (" + state(broker, halves) + ")")
                                .toList())
                        + ". " + subject + " " + remedy(halves),
                mayPass));
    }

    private String state(String broker, Halves halves) {
        if (site.observes(broker)) {
            return "it runs with tidemarkMode=observe";
        } else if (site.isForgotten.test(broker)) {
            return "it no longer has the plug-in";
        } else if (needsMqadmin(broker, halves)) {
            return "it has no plug-in";
        }
        return change.kind() == ChangeKind.UNDO
                ? "it has recorded its part under another revision"
                : "the change has no offset there";
    }

    private boolean needsMqadmin(String broker, Halves halves) {
        return site.observes(broker)
                || (!site.claimed.containsKey(broker) && halves.masters().containsKey(broker));
    }

    private String remedy(Halves halves) {
        List<String> steps = new ArrayList<>();
        String group = ShellWord.quoted(halves.group());
        Set<String> here = new TreeSet<>(halves.listed());
        here.removeAll(halves.missed());
        List<String> atBroker = new ArrayList<>();
        for (String broker : halves.missed()) {
            if (needsMqadmin(broker, halves)) {
                atBroker.add(broker);
            } else if (change.kind() == ChangeKind.UNDO) {
                steps.add("for " + site.names.told(broker)
                        + ", undo the revision that this shows: tidemark offsets history --group " + group + " "
                        + option(broker));
            } else {
                here.add(broker);
            }
        }
        if (!here.isEmpty()) {
            String options = here.stream().map(this::option).collect(Collectors.joining(", and then with "));
            steps.add(
                    0,
                    (change.kind() == ChangeKind.DELETE
                                    ? "run 'tidemark offsets delete' with "
                                    : "repeat the command with ")
                            + options + " (in Java, call onBroker)");
        }
        atBroker.stream().limit(3).forEach(broker -> steps.add(mqadmin(broker, halves)));
        boolean hasAllOffsets = atBroker.isEmpty()
                && halves.withOffsets().containsAll(halves.missed())
                && (change.kind() == ChangeKind.RESET || change.kind() == ChangeKind.DELETE);
        return (hasAllOffsets ? "Add --all-brokers, or change" : "Change") + " each broker by itself: "
                + String.join("; ", steps);
    }

    private String option(String broker) {
        return "--broker " + ShellWord.quoted(site.names.told(broker));
    }

    private String mqadmin(String broker, Halves halves) {
        String address = halves.masters().getOrDefault(broker, "");
        String options = " -b " + (address.isEmpty() ? "ADDRESS" : ShellWord.quoted(address)) + " -g "
                + ShellWord.quoted(halves.group());
        return change.kind() == ChangeKind.DELETE
                ? "to delete the whole group on " + site.names.told(broker) + ", run: mqadmin deleteSubGroup" + options
                        + " -r true"
                : "for each queue of " + site.names.told(broker) + ", run: mqadmin resetOffsetByTime" + options + " -t "
                        + ShellWord.quoted(halves.topic()) + " -q QUEUE -s "
                        + (change.kind() == ChangeKind.RESET ? "TIME (or -s now -o OFFSET)" : "now -o OFFSET");
    }
}
