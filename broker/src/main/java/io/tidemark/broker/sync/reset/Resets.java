package io.tidemark.broker.sync.reset;

import static io.tidemark.broker.sync.reset.Reader.NONE;
import static java.util.Collections.emptyMap;
import static java.util.Collections.singletonMap;

import io.tidemark.broker.sync.port.Broker;
import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.sync.port.Consumers;
import io.tidemark.broker.sync.port.Environment;
import io.tidemark.broker.sync.port.MessageLog;
import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.sync.table.AdminChanges;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.wire.AdminCommand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A broker's resets, with one {@link Reset} for each position. Every reset enters here, whether it was made in Tidemark or at the broker, and
 * so does every query, pull and commit. Thread-safe. No method waits for Tidemark, and a row without a reset takes no lock.
 */
public final class Resets {
    /** The result of {@link #pull} for a pull that is served as it is. */
    public static final long SERVE = NONE;

    static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    public final EarlyRequests early;

    private final BrokerOffsets offsets;
    private final Consumers consumers;
    private final MessageLog log;
    private final ResetDelivery delivery;
    private final AdminChanges history;
    private final Environment environment;
    private final PluginLog logger;
    private final boolean observes;

    /** By row name and queue id. Changed only under the lock. */
    private final Map<String, Map<Integer, Reset>> rows = new ConcurrentHashMap<>();

    private volatile BiConsumer<String, Map<Integer, Long>> listener = (row, targets) -> {};
    private long tickedNanos;

    /** @param observes whether to change nothing, and only to report what becomes of the resets of admin tools */
    public Resets(Broker broker, boolean observes, AdminChanges history, Environment environment, PluginLog logger) {
        this.offsets = broker.offsets();
        this.consumers = broker.consumers();
        this.log = broker.log();
        this.delivery = new ResetDelivery(consumers);
        this.history = history;
        this.environment = environment;
        this.logger = logger;
        this.observes = observes;
        this.early = new EarlyRequests(!observes);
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

    /** Applies a reset that was made in Tidemark to an attached broker. */
    public synchronized void apply(String row, Map<Integer, Long> targets) {
        delivery.begin(row, add(row, targets, Reset.Origin.TIDEMARK, row(row)), false, environment.nanos());
    }

    /** Rebuilds the resets that Tidemark holds. One that already waits here stays as it is, with the consumers that it has told. */
    public synchronized void load(String row, Map<Integer, Long> targets) {
        Map<Integer, Long> missing = new TreeMap<>(targets);
        missing.entrySet().removeIf(target -> {
            Reset known = find(row, target.getKey());
            return known != null
                    && known.isHeld()
                    && known.state == Reset.State.WAITING
                    && known.target == target.getValue();
        });
        if (!missing.isEmpty()) {
            delivery.begin(row, add(row, missing, Reset.Origin.LOAD, emptyMap()), true, environment.nanos());
        }
    }

    /** Takes over a reset that RocketMQ has just made for an admin tool. Afterwards the table has its targets, except on an observer. */
    public synchronized void adopt(
            AdminCommand command, String row, Map<Integer, Long> before, Map<Integer, Long> targets) {
        if (targets.isEmpty() || !RowNames.isReplicated(row)) {
            return;
        }
        Map<Integer, Reset> added = add(row, targets, Reset.Origin.BROKER, before);
        // The commits of pull consumers, which ignore request 220, stay ordinary even if they reach the target.
        if (consumers.usesServerSide() || consumers.registered(row).stream().anyMatch(Client::acceptsResetRequests)) {
            added.values().forEach(reset -> reset.command = command);
        }
        delivery.adopt(row, added, observes, environment.nanos());
    }

    /** The records precede the table's change, so that a request that sees a target waits for the lock. */
    private Map<Integer, Reset> add(
            String row, Map<Integer, Long> targets, Reset.Origin origin, Map<Integer, Long> before) {
        Map<Integer, Reset> resets = rows.computeIfAbsent(row, first -> new HashMap<>());
        Map<Integer, Reset> added = new TreeMap<>();
        targets.forEach((queueId, target) -> {
            long from = before.getOrDefault(queueId, NONE);
            boolean hadBacklog = from == NONE || log.contains(RowNames.topic(row), queueId, from + 1, Long.MAX_VALUE);
            long reached = Math.max(from, consumers.pulledTo(row, queueId));
            Reset reset = new Reset(origin, from, target, reached, hadBacklog, observes, environment.nanos());
            Reset earlier = resets.put(queueId, reset);
            if (earlier != null) {
                reset.succeed(earlier);
            }
            added.put(queueId, reset);
        });
        if (!observes) {
            targets.forEach((queueId, target) -> offsets.commit(row, queueId, target));
        }
        listener.accept(row, targets);
        return added;
    }

    /**
     * Reports a query, before the broker reads its table for the response.
     *
     * @param substitute the offset that the response has in place of the table's, or null
     */
    public void query(Sender sender, String row, int queueId, @Nullable Long substitute) {
        if (early.isRecording()) {
            early.query(
                    sender,
                    row,
                    queueId,
                    storedOrNull(row, queueId),
                    substitute != null ? substitute : stored(row, queueId));
        }
        if (rows.containsKey(row)) {
            synchronized (this) {
                Reset reset = findForRequest(row, queueId);
                if (reset != null) {
                    reset.query(sender, substitute != null ? substitute : stored(row, queueId), environment.nanos());
                }
            }
        }
    }

    /** Returns the offset to which a pull must be redirected, or {@link #SERVE}. Its commit must then be passed to {@link #commit}. */
    public long pull(Sender sender, String row, int queueId, long offset, long messages) {
        if (early.isRecording()) {
            early.pull(sender, row, queueId, storedOrNull(row, queueId), offset);
        }
        if (!rows.containsKey(row)) {
            return SERVE;
        }
        synchronized (this) {
            Reset reset = findForRequest(row, queueId);
            if (reset == null) {
                return SERVE;
            }
            long now = environment.nanos();
            Reset.State before = reset.state;
            long redirect = reset.pull(sender, offset, messages, stored(row, queueId), isForced(reset), now);
            if (observes) {
                return SERVE;
            }
            // The machine has decided this pull, so RocketMQ must not.
            if (!sender.lacksSubscription() || reset.state != Reset.State.WAITING) {
                unassign(row, queueId, reset);
            }
            ResetDelivery.servedOldPull(reset, reset.reader(sender.client, now), now);
            if (before == Reset.State.FOLLOWED && redirect != SERVE) {
                logger.info(name(sender.client) + " has missed the reset of " + row + " queueId=" + queueId
                        + ", and moves from offset=" + offset + " to offset=" + redirect);
            } else if (before == Reset.State.LOST && reset.state != before) {
                logger.info(name(sender.client) + " has followed the lost reset of " + row + " queueId=" + queueId
                        + " after all");
            }
            return redirect;
        }
    }

    /** Returns whether to store a commit. */
    public boolean commit(Sender sender, String row, int queueId, long offset) {
        if (early.isRecording() && !early.commit(sender, row, queueId, storedOrNull(row, queueId), offset)) {
            return false;
        }
        if (!rows.containsKey(row)) {
            return true;
        }
        synchronized (this) {
            Reset reset = findForRequest(row, queueId);
            if (reset == null) {
                return true;
            }
            if (sender.kind == Sender.Kind.TOOL) {
                // The tool's offset replaces the reset, unless RocketMQ ignores it, as it would without the plug-in.
                if (!isForced(reset)) {
                    unassign(row, queueId, reset);
                    remove(row, queueId);
                }
                return true;
            }
            Reset.Commit decision = reset.commit(
                    sender, offset, consumers.pulledTo(row, queueId), isForced(reset), environment.nanos());
            if (reset.state != Reset.State.WAITING) {
                unassign(row, queueId, reset);
            }
            if (decision == Reset.Commit.LOSES) {
                reportLoss(sender.client, row, queueId, reset.target, offset);
            }
            return decision != Reset.Commit.DROP;
        }
    }

    /** Reports a POP request. */
    public void pop(String row) {
        if (rows.containsKey(row)) {
            synchronized (this) {
                rows.getOrDefault(row, emptyMap()).values().forEach(reset -> reset.hasPop = true);
            }
        }
    }

    private void reportLoss(Client client, String row, int queueId, long target, long offset) {
        logger.warn(name(client) + " has ignored the reset of " + row + " queueId=" + queueId + " to offset=" + target
                + ", and continues at offset=" + offset + "; stop the group's consumers, and reset it again");
        AdminCommand loss = new AdminCommand(
                AdminCommand.Kind.REWIND,
                client.link.host(),
                "reset lost: the consumer kept its own offset (reset=lost)",
                environment.newId());
        try (AdminChanges.Request request = history.begin(row::equals)) {
            request.set(loss, row, singletonMap(queueId, target), singletonMap(queueId, offset));
        }
    }

    private static String name(Client client) {
        return "the consumer " + (client.id == null ? "" : client.id + " ") + "at " + client.link.address();
    }

    /**
     * Returns the admin tool's command that a consumer's commit carries out, or null for an ordinary commit. That matters on an observer,
     * whose table only such a commit moves to the target, or moves back there.
     */
    public @Nullable AdminCommand carriedOutBy(String row, int queueId, long before, long after) {
        if (!rows.containsKey(row)) {
            return null;
        }
        synchronized (this) {
            Reset reset = find(row, queueId);
            if (reset == null || reset.target != after) {
                return null;
            }
            AdminCommand command = reset.command;
            reset.command = null;
            return observes && (!consumers.usesServerSide() || after < before) ? command : null;
        }
    }

    /**
     * Copies a row of the broker's table. On an observer, the pull that is told of a skip still stores its old offset. That is no
     * rewind, so the copy has the skip's target for as long as the consumer may need to commit that.
     */
    public SortedMap<Integer, Long> read(String row, @Nullable Map<Integer, Long> live) {
        if (!observes || !rows.containsKey(row)) {
            return Rows.valid(live);
        }
        synchronized (this) {
            SortedMap<Integer, Long> copy = Rows.valid(live);
            rows.getOrDefault(row, emptyMap()).forEach((queueId, reset) -> {
                if (reset.command != null
                        && consumers.usesServerSide()
                        && environment.nanos() - reset.sinceNanos < Reader.GRACE_NANOS) {
                    copy.computeIfPresent(
                            queueId, (id, offset) -> offset >= reset.from ? Math.max(offset, reset.target) : offset);
                }
            });
            return copy;
        }
    }

    /** Whether Tidemark must keep holding a position. */
    public synchronized boolean isHeld(String row, int queueId) {
        Reset reset = find(row, queueId);
        return reset != null && reset.isHeld();
    }

    /** Returns the state of each reset, by row name and queue id. */
    public synchronized Map<String, Map<Integer, ResetStatus>> statuses() {
        Map<String, Map<Integer, ResetStatus>> statuses = new HashMap<>();
        forEach((row, queueId, reset) -> statuses.computeIfAbsent(row, first -> new HashMap<>())
                .put(queueId, reset.status(stored(row, queueId), environment.nanos())));
        return statuses;
    }

    /** Sends what is due, and frees the records that are over. Ends no reset. */
    public synchronized void tick() {
        long now = environment.nanos();
        if (now - tickedNanos < TICK_NANOS) {
            return;
        }
        tickedNanos = now;
        forEach((row, queueId, reset) -> {
            if (reset.isExpired(stored(row, queueId), now)) {
                remove(row, queueId);
            }
        });
        if (!observes) {
            rows.forEach((row, resets) -> delivery.tick(row, resets, now));
        }
    }

    /** Forgets a position's reset, because a later change has replaced it. */
    public synchronized void cancel(String row, int queueId) {
        Reset reset = rows.getOrDefault(row, emptyMap()).get(queueId);
        if (reset != null) {
            // RocketMQ still delivers an admin tool's reset, as it would without the plug-in.
            if (reset.origin != Reset.Origin.BROKER) {
                unassign(row, queueId, reset);
            }
            remove(row, queueId);
        }
    }

    /** Forgets the resets of a row that has been replaced. */
    public synchronized void cancel(String row) {
        new ArrayList<>(rows.getOrDefault(row, emptyMap()).keySet()).forEach(queueId -> cancel(row, queueId));
    }

    /** Forgets all resets, because the broker's role has changed. */
    public synchronized void cancelAll() {
        forEach((row, queueId, reset) -> cancel(row, queueId));
    }

    /** Forgets the resets that Tidemark holds for the next master. */
    public synchronized void cancelHeld() {
        forEach((row, queueId, reset) -> cancelHeld(row, queueId));
    }

    /** Forgets a position's reset if Tidemark holds it. */
    public synchronized void cancelHeld(String row, int queueId) {
        if (isHeld(row, queueId)) {
            cancel(row, queueId);
        }
    }

    private interface Visitor {
        void visit(String row, int queueId, Reset reset);
    }

    /** The visitor may remove the reset that it gets. */
    private void forEach(Visitor visitor) {
        rows.forEach((row, resets) -> {
            for (int queueId : new ArrayList<>(resets.keySet())) {
                Reset reset = find(row, queueId);
                if (reset != null) {
                    visitor.visit(row, queueId, reset);
                }
            }
        });
    }

    /** Returns a position's reset, after it has caught up with what the broker does without a request that the plug-in sees. */
    private @Nullable Reset find(String row, int queueId) {
        Reset reset = rows.getOrDefault(row, emptyMap()).get(queueId);
        long stored = reset == null ? NONE : stored(row, queueId);
        if (reset == null || stored < 0) {
            // The topic or group was deleted, and the reset must not apply to a new one of the same name.
            cancel(row, queueId);
            return null;
        }
        if (reset.isAssigned && !consumers.isAssigned(row, queueId)) {
            reset.isAssigned = false;
            reset.wasTakenUnseen = true;
        }
        // A proxy in local mode sends no POP request. Its group has never pulled, or moves without a pull.
        if (reset.state == Reset.State.WAITING
                && reset.wasTakenUnseen
                && (consumers.isStatic(row)
                        || (!reset.hasPullers()
                                && (reset.hasPop
                                        || consumers.pulledTo(row, queueId) < 0
                                        || (!observes && stored > Math.max(reset.target, reset.reached)))))) {
            reset.popped(environment.nanos());
        }
        return reset;
    }

    /** Also repairs the table if a commit that was in flight has overwritten a target that waits. */
    private @Nullable Reset findForRequest(String row, int queueId) {
        Reset reset = consumers.isStatic(row) ? null : find(row, queueId);
        if (reset != null && !observes && reset.state == Reset.State.WAITING && stored(row, queueId) != reset.target) {
            offsets.commit(row, queueId, reset.target);
        }
        return reset;
    }

    /** Whether a stock broker would redirect the position's next pull, and ignore its commits until then. */
    private boolean isForced(Reset reset) {
        return reset.isAssigned && reset.origin != Reset.Origin.LOAD && consumers.usesServerSide();
    }

    private void unassign(String row, int queueId, Reset reset) {
        if (reset.isAssigned && !observes) {
            reset.isAssigned = false;
            consumers.unassign(row, queueId);
        }
    }

    private void remove(String row, int queueId) {
        rows.computeIfPresent(row, (name, resets) -> {
            resets.remove(queueId);
            return resets.isEmpty() ? null : resets;
        });
    }

    private Map<Integer, Long> row(String row) {
        return Rows.valid(offsets.rows().get(row));
    }

    private long stored(String row, int queueId) {
        return Rows.offset(offsets.rows(), row, queueId);
    }

    private @Nullable Long storedOrNull(String row, int queueId) {
        long offset = stored(row, queueId);
        return offset < 0 ? null : offset;
    }
}
