package io.tidemark.scenarios.month;

import static io.tidemark.scenarios.month.Site.FIRST;
import static io.tidemark.scenarios.month.Site.SECOND;
import static java.util.Objects.requireNonNull;

import io.tidemark.client.GroupClone;
import io.tidemark.client.HistoryEvent;
import io.tidemark.client.OffsetSelection;
import io.tidemark.client.Operation;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.reset.Resets;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.scenarios.month.Application.Kind;
import io.tidemark.scenarios.month.Turn.Scope;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Tidemark;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/** The changes that an operator makes to one group, with people's mistakes. Each method has one kind, and states what it means. */
final class Operator {

    /** A moment at which no message was in flight. */
    record Morning(Instant time, Map<Queue, Integer> ends) {}

    private final Turn turn;
    private final Site site;
    private final Group group;
    private final List<Morning> mornings;
    private final TidemarkClient client;

    Operator(Turn turn, List<Morning> mornings) {
        this.turn = turn;
        this.site = turn.site;
        this.group = turn.group;
        this.mornings = mornings;
        this.client = site.stage.tidemark().client();
    }

    void make(Change change) throws Exception {
        switch (change) {
            case TO_TIME -> toTime(turn.anyScope());
            case TO_LATEST -> reset(turn.anyScope(), "--to-latest", site::end);
            case REPLAY_ALL ->
                reset(
                        turn.scope("", turn.anyBroker()),
                        turn.any(List.of("--by-duration 3h", "--to-earliest")),
                        queue -> 0);
            case TO_OFFSET -> toOffset(turn.anyScope(), false);
            case BEYOND_THE_END -> toOffset(turn.scope(turn.any(group.topics), FIRST), true);
            case SHIFT -> shift(turn.anyScope());
            case SET -> set();
            case MISTYPED_GROUP -> mistypedGroup();
            case EDITED_EXPORT -> editedExport();
            case UNEDITED_EXPORT -> uneditedExport();
            case BOOKMARK -> bookmark();
            case AS_OF -> asOf();
            case UNDO_AT_ONCE -> undoAtOnce();
            case UNDO_LATE -> undoLate();
            case MQADMIN_AND_UNDO -> mqadminAndUndo();
            case CLONE -> cloneGroup();
            case DELETE -> delete();
            case RECREATED_TOPIC -> recreatedTopic();
            case JAVA_TO_TIME -> javaToTime();
            case JAVA_POSITIONS -> javaPositions();
        }
    }

    private Tools.Result reset(Scope scope, String target, ToIntFunction<Queue> meaning) throws Exception {
        Tools.Result result = turn.command(resetOf(scope) + target, turn.isPossible(scope));
        turn.expect(result, scope.to(meaning));
        return result;
    }

    private String resetOf(Scope scope) {
        return "offsets reset --group " + group.name + scope.options() + " ";
    }

    private Morning recentMorning() {
        return turn.any(mornings.subList(Math.max(0, mornings.size() - 3), mornings.size()));
    }

    private void toTime(Scope scope) throws Exception {
        Morning morning = recentMorning();
        reset(scope, "--to-datetime " + morning.time(), queue -> of(morning.ends(), queue));
    }

    /** The queues differ in length, so an offset can fit one of them and not the next. */
    private void toOffset(Scope scope, boolean isBeyond) throws Exception {
        int shortest = scope.queues().stream().mapToInt(site::end).min().orElseThrow();
        int offset = isBeyond ? shortest + 2 : turn.random.nextInt(shortest + 1);
        turn.expect(
                turn.command(resetOf(scope) + "--to-offset " + offset, !isBeyond && turn.isPossible(scope)),
                scope.to(queue -> offset));
    }

    /** A shift counts from the committed offset, which only the command knows exactly. */
    private void shift(Scope scope) throws Exception {
        int back = 1 + turn.random.nextInt(9);
        Tools.Result result = turn.command(resetOf(scope) + "--shift -" + back, turn.isPossible(scope));
        if (result.isMade()) {
            group.move(scope.to(queue -> {
                int from = of(result.from(), queue);
                if (!group.isAt(queue, from)) {
                    throw new IllegalStateException("the shift began at " + from + " in " + queue);
                }
                return Math.max(0, from - back);
            }));
        }
    }

    private Scope oneQueue() {
        Queue queue =
                turn.any(turn.scope("", turn.any(List.of(FIRST, FIRST, SECOND))).queues());
        return new Scope(queue.topic(), queue.broker(), List.of(queue));
    }

    /** Returns an offset that differs from the group's, whatever the filter has dropped: one before the first day's first tagged messages. */
    private int otherOffset(Queue queue) {
        return group.isAt(queue, 0) || group.isAt(queue, 1) ? site.end(queue) : turn.random.nextInt(2);
    }

    private void set() throws Exception {
        Scope scope = oneQueue();
        Queue queue = scope.queues().get(0);
        int offset = otherOffset(queue);
        turn.expect(
                turn.command(
                        "offsets set --group %s%s --queue %d --offset %d"
                                .formatted(group.name, scope.options(), queue.id(), offset),
                        turn.isPossible(scope)),
                Map.of(queue, offset));
    }

    private void mistypedGroup() throws Exception {
        String typo = group.name.substring(1);
        turn.command(
                turn.any(List.of(
                        "offsets reset --group " + typo + " --topic orders --to-earliest --broker " + FIRST,
                        "offsets set --group " + typo + " --topic orders --queue 0 --offset 1 --broker " + FIRST,
                        "groups clone " + group.name + " " + typo + " --broker " + FIRST)),
                false);
    }

    private Path export() throws Exception {
        Path file = site.stage.directory().resolve(group.name + "-" + turn.day + ".csv");
        turn.tools.require("offsets export %s --group %s --broker %s".formatted(file, group.name, FIRST));
        return file;
    }

    private void editedExport() throws Exception {
        Path file = export();
        Queue queue = turn.any(turn.scope("", FIRST).queues());
        int offset = otherOffset(queue);
        String line = "%s,%s,%s,%d,".formatted(FIRST, queue.topic(), group.name, queue.id());
        Files.writeString(file, Files.readString(file).replaceFirst("(?m)^" + line + "\\d+", line + offset));
        String command = "offsets import --allow-backwards " + (group.wasMoved(queue) ? "--reset " : "") + file;
        turn.expect(turn.command(command, turn.isPossible(turn.scope("", FIRST))), Map.of(queue, offset));
    }

    /** The spreadsheet has saved the edit elsewhere. The operator then restores the export on purpose, after a wrong reset. */
    private void uneditedExport() throws Exception {
        group.close();
        Path file = export();
        SortedMap<Queue, Integer> exported = group.positions();
        reset(turn.scope("", FIRST), "--to-earliest", queue -> 0);
        turn.command(
                turn.any(List.of("offsets import --allow-backwards ", "offsets reset --from-file ")) + file, false);
        turn.expect(turn.command("offsets import --allow-backwards --reset --whole-file " + file, true), exported);
    }

    private void bookmark() throws Exception {
        String name = group.name + "-" + turn.day;
        turn.tools.require("bookmarks create %s --group %s --execute".formatted(name, group.name));
        SortedMap<Queue, Integer> saved = group.positions();
        group.close();
        reset(turn.scope("", FIRST), "--to-offset 1", queue -> 1);
        reset(turn.anyScope(), "--to-bookmark " + name, queue -> of(saved, queue));
    }

    /** An operator's change is always in the history, so the offsets as of its revision are exact. */
    private void asOf() throws Exception {
        group.close();
        Scope scope = turn.scope(turn.any(group.topics), FIRST);
        long revision = reset(scope, "--to-offset 2", queue -> 2).revision();
        reset(scope, "--to-latest", site::end);
        reset(scope, "--as-of " + revision, queue -> 2);
    }

    private Tools.Result undo(long revision, boolean mustSucceed) throws Exception {
        return turn.random.nextBoolean()
                ? turn.command("undo " + revision, mustSucceed)
                : turn.java(
                        "undo " + revision,
                        () -> new Resets(client).undo(revision, "").revision(),
                        mustSucceed);
    }

    private void undoAtOnce() throws Exception {
        group.close();
        SortedMap<Queue, Integer> before = group.positions();
        Scope scope = turn.scope("", site.isProtected(SECOND) ? "" : FIRST);
        int offset = scope.queues().stream().allMatch(queue -> group.isAt(queue, 0)) ? 3 : 0;
        turn.expect(undo(reset(scope, "--to-offset " + offset, queue -> offset).revision(), true), before);
    }

    /** The group has read the replay, and a message after it. */
    private void undoLate() throws Exception {
        group.close();
        Scope scope = turn.scope("orders", FIRST);
        reset(scope, "--to-offset 1", queue -> 1);
        long replay = reset(scope, "--to-earliest", queue -> 0).revision();
        group.start();
        OrdinaryMonth.rest(group);
        group.close();
        undo(replay, false);
    }

    /** mqadmin skips on each broker by itself, so the revision of one is only a half of its change. */
    private void mqadminAndUndo() throws Exception {
        group.close();
        Scope scope = turn.scope("orders", "");
        reset(turn.scope("orders", FIRST), "--to-offset 1", queue -> 1);
        OrdinaryMonth.rest(group);
        turn.note("mqadmin skips orders");
        for (Queue queue : scope.queues()) {
            Broker broker = site.master(queue.broker());
            if (site.release == Distribution.V4_9) {
                broker.admin().skipWhileStopped(queue.topic(), group.name, queue.id());
            } else if (queue.id() == 0) {
                broker.admin().resetByTime(queue.topic(), group.name, -1);
            }
        }
        group.move(scope.to(site::end));
        List<Long> revisions = new ArrayList<>();
        Tidemark.awaitValue("the history has mqadmin's skip", () -> findSkip(revisions), true);
        undo(revisions.get(0), false);
        turn.expect(
                turn.command("undo " + revisions.get(0) + " --broker " + FIRST, true),
                turn.scope("orders", FIRST).to(queue -> 1));
    }

    private boolean findSkip(List<Long> found) throws Exception {
        Queue last = new Queue(FIRST, "orders", Site.QUEUES - 1);
        HistoryEvent newest = site.stage.tidemark().events(group.name).stream()
                .filter(event ->
                        event.changes().stream().anyMatch(change -> change.key().equals(key(last))))
                .findFirst()
                .orElseThrow();
        return newest.changes().stream().allMatch(change -> change.after().orElse(0L) > 1)
                && found.add(newest.revision());
    }

    /** Copies the offsets of a group that has only one offset in each queue. */
    private void cloneGroup() throws Exception {
        Scope scope = turn.scope(turn.any(group.topics), turn.anyBroker());
        String source = group.name + "-source-" + turn.day;
        site.createGroup(source);
        int offset = group.isAt(scope.queues().get(0), 2) ? 0 : 2;
        for (Queue queue : site.queues(List.of(scope.topic()))) {
            Broker broker = site.master(queue.broker());
            broker.admin().commit(queue.topic(), source, queue.id(), offset);
            if (queue.id() == Site.QUEUES - 1 && broker.hasPlugin()) {
                site.stage.tidemark().awaitOffsets(broker, queue.topic(), source, Map.of(0, (long) offset, 1, (long)
                        offset));
            }
        }
        GroupClone clone = GroupClone.of(source, group.name);
        Tools.Result result = turn.random.nextBoolean()
                ? turn.command(
                        "groups clone " + source + " " + group.name + scope.brokerOption(), turn.isPossible(scope))
                : turn.java(
                        "cloneGroup from " + source + scope.brokerOption(),
                        () -> client.cloneGroup(
                                        scope.broker().isEmpty()
                                                ? clone.onAllBrokers()
                                                : clone.onBroker(scope.broker()))
                                .revision(),
                        turn.isPossible(scope));
        turn.expect(result, scope.to(queue -> offset));
    }

    /** The group then starts at the first message, as a new one. A broker keeps more of a POP group than its offsets. */
    private void delete() throws Exception {
        if (group.kind == Kind.POP) {
            toTime(turn.anyScope());
            return;
        }
        group.close();
        Scope scope = turn.scope("orders", turn.anyBroker());
        OffsetSelection rows = OffsetSelection.ofGroupAndTopic(group.name, "orders");
        boolean isWhole = scope.broker().isEmpty();
        Tools.Result result = turn.random.nextBoolean()
                ? turn.command(
                        "offsets delete --group " + group.name + scope.options() + (isWhole ? " --all-brokers" : ""),
                        turn.isPossible(scope))
                : turn.java(
                        "delete" + scope.options(),
                        () -> client.delete(isWhole ? rows.onAllBrokers() : rows.onBroker(scope.broker()))
                                .revision(),
                        turn.isPossible(scope));
        turn.expect(result, scope.to(queue -> 0));
        OrdinaryMonth.rest(group);
        group.start();
    }

    /** No group has an offset in the topic when it is deleted, so the history lacks the deletion. */
    private void recreatedTopic() throws Exception {
        Broker broker = site.master(FIRST);
        String name = "trial-" + group.name + "-" + turn.day;
        broker.admin().createGroup(name);
        fill(broker, name, 5);
        broker.admin().commit(name, name, 0, 5);
        site.stage.tidemark().awaitOffsets(broker, name, name, Map.of(0, 5L));
        Path file = site.stage.directory().resolve(name + ".csv");
        turn.tools.require("offsets export %s --group %s".formatted(file, name));
        turn.tools.require("bookmarks create %s --group %s --execute".formatted(name, name));
        long deletion = turn.command("offsets delete --group " + name + " --broker " + FIRST, true)
                .revision();
        Tidemark.awaitValue("the broker's offsets", () -> broker.admin().offsets(name, name), Map.of());
        broker.admin().deleteTopic(name);
        fill(broker, name, 8);
        undo(deletion, false);
        turn.command("offsets reset --to-bookmark " + name, false);
        turn.command("offsets import --whole-file " + file, false);
    }

    private static void fill(Broker broker, String topic, int messages) throws Exception {
        broker.admin().createTopic(topic, 1);
        for (int i = 0; i < messages; i++) {
            broker.admin().send(topic, 0, Map.of(), new byte[1]);
        }
        Tidemark.awaitValue("the end of " + topic, () -> broker.admin().ends(topic, 1), Map.of(0, (long) messages));
    }

    private void javaToTime() throws Exception {
        Scope scope = turn.scope(turn.any(group.topics), "");
        Morning morning = recentMorning();
        turn.expect(
                turn.java(
                        "toTime " + scope.topic() + " " + morning.time(),
                        () -> new Resets(client)
                                .toTime(group.name, scope.topic(), morning.time(), "")
                                .revision(),
                        turn.isPossible(scope)),
                scope.to(queue -> of(morning.ends(), queue)));
    }

    private void javaPositions() throws Exception {
        Scope scope = oneQueue();
        Queue queue = scope.queues().get(0);
        int offset = turn.random.nextInt(3) == 0 ? site.end(queue) + 2 : otherOffset(queue);
        List<Position> positions = List.of(new Position(key(queue), offset));
        Operation operation = client.operation("");
        SortedMap<String, Tools.Call> calls = new TreeMap<>(Map.of(
                "reset", () -> operation.reset(positions).revision(),
                "set", () -> operation.set(positions),
                "importPositions", () -> operation.importPositions(positions)));
        Map.Entry<String, Tools.Call> call = turn.any(List.copyOf(calls.entrySet()));
        turn.expect(
                turn.java(
                        call.getKey() + " " + queue + " to " + offset,
                        call.getValue(),
                        turn.isPossible(scope) && offset <= site.end(queue)),
                Map.of(queue, offset));
    }

    private PositionKey key(Queue queue) {
        return PositionKey.of(queue.broker(), queue.topic(), group.name, queue.id());
    }

    private static int of(Map<Queue, Integer> offsets, Queue queue) {
        return requireNonNull(offsets.get(queue), () -> "no offset of " + queue);
    }
}
