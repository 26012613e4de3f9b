package io.tidemark.scenarios.month;

import static io.tidemark.scenarios.month.Site.FIRST;
import static io.tidemark.scenarios.month.Site.SECOND;

import io.tidemark.scenarios.month.Application.Kind;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/** The operator's work on one group on one day: draws scopes, and checks each result against its meaning. Used by one thread. */
final class Turn {

    final Site site;
    final Group group;
    final Random random;
    final Tools tools;
    final int day;

    /**
     * The queues that a change names.
     *
     * @param topic "" for all topics
     * @param broker "" for all brokers
     */
    record Scope(String topic, String broker, List<Queue> queues) {

        String options() {
            return (topic.isEmpty() ? " --all-topics" : " --topic " + topic) + brokerOption();
        }

        String brokerOption() {
            return broker.isEmpty() ? "" : " --broker " + broker;
        }

        SortedMap<Queue, Integer> to(ToIntFunction<Queue> target) {
            SortedMap<Queue, Integer> targets = new TreeMap<>();
            queues.forEach(queue -> targets.put(queue, target.applyAsInt(queue)));
            return targets;
        }
    }

    Turn(Site site, Group group, Random random, int day) {
        this.site = site;
        this.group = group;
        this.random = random;
        this.tools = new Tools(site.stage);
        this.day = day;
    }

    <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Draws a broker option. An operator who knows that the second broker takes no changes mostly names the first. */
    String anyBroker() {
        return any(site.isProtected(SECOND) ? List.of("", "", FIRST, SECOND) : List.of("", FIRST, FIRST, FIRST));
    }

    Scope anyScope() {
        return scope(random.nextBoolean() ? "" : any(group.topics), anyBroker());
    }

    Scope scope(String topic, String broker) {
        return new Scope(
                topic,
                broker,
                site.queues(topic.isEmpty() ? group.topics : List.of(topic)).stream()
                        .filter(queue -> broker.isEmpty() || queue.broker().equals(broker))
                        .toList());
    }

    /** Whether a change of these queues can be made whole and exactly. */
    boolean isPossible(Scope scope) {
        return scope.queues().stream().allMatch(queue -> site.isProtected(queue.broker()))
                && !(group.kind == Kind.LITE_PULL && group.isRunning());
    }

    Tools.Result command(String command, boolean mustSucceed) throws Exception {
        note("tidemark " + command);
        return checked(tools.change(command), mustSucceed);
    }

    Tools.Result java(String call, Tools.Call change, boolean mustSucceed) throws Exception {
        note("Java: " + call);
        return checked(tools.call(change), mustSucceed);
    }

    private static Tools.Result checked(Tools.Result result, boolean mustSucceed) {
        if (result.isMade() != mustSucceed) {
            throw new IllegalStateException(
                    (mustSucceed ? "it was rejected: " : "it was not rejected: ") + result.screen());
        }
        return result;
    }

    /** Tells the oracle what a change means, if it was made. */
    void expect(Tools.Result result, Map<Queue, Integer> targets) {
        if (result.isMade()) {
            group.move(targets);
        }
    }

    void note(String step) {
        site.stage
                .report()
                .note("day %d, %s (%s): %s"
                        .formatted(day, group.name, group.isRunning() ? "running" : "stopped", step));
    }
}
