package io.tidemark.broker.sync.reset;

import static io.tidemark.broker.sync.reset.Reset.NONE;
import static java.util.Collections.emptyList;
import static java.util.Collections.emptyMap;
import static java.util.Collections.singletonMap;

import io.tidemark.broker.sync.lineage.ToolResets;
import io.tidemark.broker.sync.port.Broker;
import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.sync.port.Consumers;
import io.tidemark.broker.sync.port.Environment;
import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.sync.port.Sender;
import io.tidemark.broker.sync.report.Attempts;
import io.tidemark.broker.sync.reset.EnforcedReset.Origin;
import io.tidemark.broker.sync.table.AdminChanges;
import io.tidemark.broker.sync.table.EarlyRequests;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.wire.AdminCommand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A broker's resets, with one {@link Reset} for each position. Every reset enters here, whether it was made in Tidemark or at the broker, and
 * so does every query, pull, POP and commit. An exception from RocketMQ affects only its own queue. Thread-safe. No method waits for
 * Tidemark, and a row without a reset takes no lock.
 */
public final class Resets {
    /** The result of {@link #pull} for a pull that is served as it is. */
    public static final long SERVE = NONE;

    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** How long to wait for a consumer's other queues, because each request 220 is a pause. It commits them all every 5 s. */
    private static final long GATHER_NANOS = TimeUnit.SECONDS.toNanos(6);

    /** More rows than a lineage has space for. */
    private static final int TOOL_ROWS_MAX = 64;

    public final EarlyRequests early;

    private final Broker broker;
    private final Attempts attempts;
    private final Consumers consumers;
    private final AdminChanges history;
    private final Environment environment;
    private final PluginLog logger;
    private final boolean observes;

    /** By row name and queue id. Changed only under the lock. */
    private final Map<String, Map<Integer, Reset>> rows = new ConcurrentHashMap<>();

    /** The rows in which an admin tool's reset may wait, oldest first. */
    private final Set<String> toolRows = new LinkedHashSet<>();

    private volatile BiConsumer<String, Map<Integer, Long>> listener = (row, targets) -> {};
    private long tickedNanos;

    /** @param observes whether to change nothing, and only to report what becomes of the resets of admin tools */
    public Resets(
            Broker broker,
            Attempts attempts,
            boolean observes,
            AdminChanges history,
            Environment environment,
            PluginLog logger) {
        this.broker = broker;
        this.attempts = attempts;
        this.consumers = broker.consumers();
        this.history = history;
        this.environment = environment;
        this.logger = logger;
        this.observes = observes;
        this.early = new EarlyRequests(broker.offsets(), !observes);
        this.tickedNanos = environment.nanos();
    }

    /** Sets the listener that gets the targets of each new reset, by queue id. */
    public void onReset(BiConsumer<String, Map<Integer, Long>> next) {
        listener = next;
    }

    /** Whether no request needs to be reported at the moment. */
    public boolean isIdle() {
        return rows.isEmpty() && !early.isRecording();
    }

    /** Applies a reset that was made in Tidemark to an attached broker. Returns the ids of the queues in which that has failed. */
    public synchronized List<Integer> apply(String row, Map<Integer, Long> targets) {
        return enforce(row, ResetQueue::stored, targets, Origin.TIDEMARK);
    }

    /**
     * Rebuilds the resets that Tidemark holds. One that already waits here stays as it is, with the consumers that it has told.
     *
     * @return the ids of the queues in which that has failed
     */
    public synchronized List<Integer> load(String row, Map<Integer, Long> targets) {
        Map<Integer, Long> missing = new TreeMap<>(targets);
        forEach(row, reset -> missing.remove(reset.queue.id, reset.isHeld() && reset.waits() ? reset.target : NONE));
        return missing.isEmpty() ? emptyList() : enforce(row, queue -> NONE, missing, Origin.LOAD);
    }

    /** Records that a reset from Tidemark could not be applied. */
    public synchronized void fail(String row, int queueId, long target) {
        cancel(row, queueId);
        add(new FailedReset(queue(row, queueId), target));
    }

    /** Whether this master has applied a position's reset to this target, or has failed to. */
    public synchronized boolean has(String row, int queueId, long target) {
        Reset reset = of(row).get(queueId);
        return reset != null && reset.target == target;
    }

    /** Takes over a reset that RocketMQ has just made for an admin tool. Afterwards the table has its targets, except on an observer. */
    public synchronized void adopt(
            AdminCommand command, String row, Map<Integer, Long> before, Map<Integer, Long> targets) {
        if (targets.isEmpty() || !RowNames.isReplicated(row)) {
            return;
        }
        if (observes) {
            boolean wasRequested = !requestable(row).isEmpty();
            targets.forEach((queueId, target) -> add(new ObservedReset(
                    queue(row, queueId), before.getOrDefault(queueId, NONE), target, command, wasRequested)));
            listener.accept(row, targets);
        } else {
            enforce(row, queue -> before.getOrDefault(queue.id, NONE), targets, Origin.BROKER);
            markAsTools(row, targets);
        }
    }

    /** Rebuilds the resets of admin tools that have waited at the previous master. */
    public synchronized void loadOfTools(String row, Map<Integer, Long> targets) {
        load(row, targets);
        markAsTools(row, targets);
    }

    private void markAsTools(String row, Map<Integer, Long> targets) {
        of(row).forEach((queueId, reset) -> {
            if (reset instanceof EnforcedReset && targets.containsKey(queueId)) {
                ((EnforcedReset) reset).isOfTool = true;
            }
        });
        toolRows.remove(row);
        toolRows.add(row);
        if (toolRows.size() > TOOL_ROWS_MAX) {
            toolRows.remove(toolRows.iterator().next());
        }
    }

    /** Returns the resets of admin tools that no consumer has followed yet. One that was followed must not be loaded again. */
    public synchronized ToolResets waitingOfTools() {
        ToolResets waiting = ToolResets.NONE;
        for (String row : new ArrayList<>(toolRows)) {
            SortedMap<Integer, Long> targets = new TreeMap<>();
            forEach(row, reset -> {
                if (reset instanceof EnforcedReset && ((EnforcedReset) reset).isOfTool && reset.waits()) {
                    targets.put(reset.queue.id, reset.target);
                }
            });
            if (targets.isEmpty()) {
                toolRows.remove(row);
            } else {
                waiting = waiting.with(row, targets);
            }
        }
        return waiting;
    }

    /** The records precede the table's change, so that a request that sees a target waits for the lock. */
    private List<Integer> enforce(
            String row, ToLongFunction<ResetQueue> before, Map<Integer, Long> targets, Origin origin) {
        List<EnforcedReset> added = new ArrayList<>();
        targets.forEach((queueId, target) -> {
            Reset earlier = of(row).get(queueId);
            ResetQueue queue = queue(row, queueId);
            added.add(new EnforcedReset(
                    queue,
                    before.applyAsLong(queue),
                    target,
                    origin,
                    earlier instanceof EnforcedReset ? (EnforcedReset) earlier : null));
        });
        added.forEach(this::add);
        List<Integer> failed = new ArrayList<>();
        Map<Integer, Long> applied = new TreeMap<>();
        for (EnforcedReset reset : new ArrayList<>(added)) {
            if (reset.start()) {
                applied.put(reset.queue.id, reset.target);
            } else {
                added.remove(reset);
                failed.add(reset.queue.id);
                fail(row, reset.queue.id, reset.target);
            }
        }
        attempts.run("reporting a reset", () -> listener.accept(row, applied));
        for (Client client : requestable(row)) {
            if (origin == Origin.BROKER) {
                added.forEach(reset -> reset.reader(client).request());
            } else if (origin == Origin.TIDEMARK) {
                request(client, row, added, Reader::isUntold);
            }
        }
        // A consumer on an idle queue would otherwise pull again only when its long poll times out.
        added.forEach(reset -> reset.queue.endLongPolls());
        return failed;
    }

    private List<Client> requestable(String row) {
        return attempts.get("listing consumers", () -> consumers.requestable(row), emptyList());
    }

    /**
     * Sends a client one request 220, as a stock broker without {@code useServerSideResetOffset} does.
     *
     * <p>If a rebalance that is in progress adds a queue that the request names, the Java client keeps two pull loops for it, and consumes
     * every message twice until it restarts. Consumers rebalance when they connect. So only a new reset is sent to all consumers at once.
     * After a load, and if it connects later, a consumer is sent only the queues that it commits without a query or a pull.
     */
    private void request(Client client, String row, List<EnforcedReset> resets, Predicate<Reader> isSelected) {
        Map<Integer, Long> targets = new TreeMap<>();
        List<Reader> readers = new ArrayList<>();
        for (EnforcedReset reset : resets) {
            if (isSelected.test(reset.reader(client))) {
                readers.add(reset.reader(client));
                targets.put(reset.queue.id, reset.target);
            }
        }
        if (!targets.isEmpty()) {
            boolean isSent = attempts.run("sending a reset", () -> consumers.sendReset(client, row, targets));
            readers.forEach(isSent ? Reader::request : Reader::requestFailed);
        }
    }

    /**
     * Reports a query, before the broker reads its table for the response.
     *
     * @param substitute the offset that the response has in place of the table's, or null
     */
    public void query(Sender sender, String row, int queueId, @Nullable Long substitute) {
        LongSupplier offset = () ->
                substitute != null ? substitute : Rows.offset(broker.offsets().rows(), row, queueId);
        if (early.isRecording()) {
            early.of(row, queueId).query(sender, offset.getAsLong());
        }
        onRequest(sender, row, queueId, true, reset -> {
            reset.query(sender, offset.getAsLong());
            return true;
        });
    }

    /** Returns the offset to which a pull must be redirected, or {@link #SERVE}. Its commit must then be passed to {@link #commit}. */
    public long pull(Sender sender, String row, int queueId, long offset, long messages) {
        if (early.isRecording()) {
            early.of(row, queueId).pull(sender, offset);
        }
        return onRequest(sender, row, queueId, SERVE, reset -> {
            long redirect = reset.pull(sender, offset, messages);
            if (redirect != SERVE && reset.isFollowed()) {
                logger.info(say(sender.client, "has missed", reset) + ", and moves from offset=" + offset
                        + " to offset=" + redirect);
            }
            return redirect;
        });
    }

    /** Returns whether to store a commit. A tool's offset replaces the reset, unless a stock broker would ignore that offset. */
    public boolean commit(Sender sender, String row, int queueId, long offset) {
        if (early.isRecording() && !early.of(row, queueId).commit(sender, offset)) {
            return false;
        }
        return onRequest(sender, row, queueId, true, reset -> {
            if (sender.kind == Sender.Kind.TOOL && !reset.isForced()) {
                reset.queue.unassign();
                remove(reset);
            }
            return sender.kind == Sender.Kind.TOOL || reset.commit(sender, offset);
        });
    }

    /** Passes a request to the position's reset. RocketMQ alone delivers that of a static topic, whose requests name other queues. */
    private <T> T onRequest(Sender sender, String row, int queueId, T otherwise, Function<Reset, T> event) {
        if (!rows.containsKey(row) || attempts.get("following a reset", () -> consumers.isStatic(row), false)) {
            return otherwise;
        }
        synchronized (this) {
            Reset reset = of(row).get(queueId);
            if (reset == null || !catchUp(reset)) {
                return otherwise;
            }
            reset.beforeRequest();
            boolean wasLost = reset.isLost();
            T result = event.apply(reset);
            if (wasLost && !reset.isLost()) {
                logger.info(say(sender.client, "has followed", reset) + " after all");
            } else if (!wasLost && reset.isLost()) {
                reportLoss(sender.client, reset, reset.status().offset);
            }
            return result;
        }
    }

    private static String say(Client client, String verb, Reset reset) {
        return "the consumer " + (client.id == null ? "" : client.id + " ") + "at " + client.link.address() + " " + verb
                + " the reset of " + reset.queue.row + " queueId=" + reset.queue.id;
    }

    private void reportLoss(Client client, Reset reset, long offset) {
        logger.warn(say(client, "has ignored", reset) + " to offset=" + reset.target + ", and continues at offset="
                + offset);
        String row = reset.queue.row;
        String reason = "reset lost: the consumer kept its own offset (reset=lost)";
        AdminCommand loss = new AdminCommand(AdminCommand.Kind.REWIND, client.link.host(), reason, environment.newId());
        try (AdminChanges.Request request = history.begin(row::equals)) {
            request.set(loss, row, singletonMap(reset.queue.id, reset.target), singletonMap(reset.queue.id, offset));
        }
    }

    /** Reports a POP request. */
    public void pop(String row) {
        if (rows.containsKey(row)) {
            forEach(row, Reset::pop);
        }
    }

    /** Returns the admin tool's command that a consumer's commit carries out on an observer, or null for an ordinary commit. */
    public @Nullable AdminCommand carriedOutBy(String row, int queueId, long before, long after) {
        if (!observes || !rows.containsKey(row)) {
            return null;
        }
        synchronized (this) {
            ObservedReset reset = (ObservedReset) of(row).get(queueId);
            return reset == null ? null : reset.carriedOutBy(before, after);
        }
    }

    /** Copies a row of the broker's table for Tidemark. */
    public SortedMap<Integer, Long> read(String row, @Nullable Map<Integer, Long> live) {
        if (!observes || !rows.containsKey(row)) {
            return Rows.valid(live);
        }
        synchronized (this) {
            SortedMap<Integer, Long> copy = Rows.valid(live);
            of(row).forEach((id, reset) -> copy.computeIfPresent(id, (same, at) -> ((ObservedReset) reset).toCopy(at)));
            return copy;
        }
    }

    /** Lets a position's reset catch up with the broker, and returns whether Tidemark must keep holding it. */
    public synchronized boolean checkHold(String row, int queueId) {
        Reset reset = of(row).get(queueId);
        return reset != null && catchUp(reset) && reset.isHeld();
    }

    /** Returns the state of each reset, by row name and queue id. */
    public synchronized Map<String, Map<Integer, ResetStatus>> statuses() {
        Map<String, Map<Integer, ResetStatus>> statuses = new HashMap<>();
        rows.forEach((row, resets) -> resets.forEach((queueId, reset) ->
                statuses.computeIfAbsent(row, first -> new HashMap<>()).put(queueId, reset.status())));
        return statuses;
    }

    /** Sends what is due, and frees the records that are over. */
    public synchronized void tick() {
        if (environment.nanos() - tickedNanos >= TICK_NANOS) {
            tickedNanos = environment.nanos();
            rows.keySet().forEach(this::tick);
        }
    }

    private void tick(String row) {
        List<EnforcedReset> waiting = new ArrayList<>();
        forEach(row, reset -> {
            if (!reset.tick()) {
                remove(reset);
            } else if (reset instanceof EnforcedReset && reset.waits()) {
                waiting.add((EnforcedReset) reset);
            }
        });
        for (Client client : requestable(row)) {
            if (waiting.stream().anyMatch(reset -> reset.reader(client).isUnreached(GATHER_NANOS))) {
                request(client, row, waiting, reader -> reader.isUnreached(0));
            }
        }
    }

    /** Forgets a position's reset, because a later change has replaced it. */
    public synchronized void cancel(String row, int queueId) {
        Reset reset = of(row).get(queueId);
        // RocketMQ still delivers an admin tool's reset, as it would without the plug-in.
        if (reset instanceof EnforcedReset && ((EnforcedReset) reset).origin != Origin.BROKER) {
            reset.queue.unassign();
        }
        if (reset != null) {
            remove(reset);
        }
    }

    /** Forgets the resets of a row that has been replaced. */
    public synchronized void cancel(String row) {
        new ArrayList<>(of(row).keySet()).forEach(queueId -> cancel(row, queueId));
    }

    /** Forgets all resets, because the broker's role has changed. */
    public synchronized void cancelAll() {
        rows.keySet().forEach(this::cancel);
    }

    /** Forgets the resets that Tidemark holds for the next master. */
    public synchronized void cancelHeld() {
        rows.forEach((row, resets) -> new ArrayList<>(resets.keySet()).forEach(queueId -> cancelHeld(row, queueId)));
    }

    /** Forgets a position's reset if Tidemark holds it. */
    public synchronized void cancelHeld(String row, int queueId) {
        if (checkHold(row, queueId)) {
            cancel(row, queueId);
        }
    }

    /** The event may remove the reset that it gets. */
    private synchronized void forEach(String row, Consumer<Reset> event) {
        new ArrayList<>(of(row).values()).stream().filter(this::catchUp).forEach(event);
    }

    /** Returns false if the topic or group was deleted. The reset must not apply to a new one of the same name. */
    private boolean catchUp(Reset reset) {
        if (reset.queue.stored() < 0) {
            cancel(reset.queue.row, reset.queue.id);
            return false;
        }
        reset.catchUp();
        return true;
    }

    private ResetQueue queue(String row, int queueId) {
        return new ResetQueue(broker, attempts, environment, row, queueId);
    }

    private void add(Reset reset) {
        rows.computeIfAbsent(reset.queue.row, first -> new HashMap<>()).put(reset.queue.id, reset);
    }

    private void remove(Reset reset) {
        of(reset.queue.row).remove(reset.queue.id);
        rows.remove(reset.queue.row, emptyMap());
    }

    private Map<Integer, Reset> of(String row) {
        return rows.getOrDefault(row, emptyMap());
    }
}
