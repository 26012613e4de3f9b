package io.tidemark.broker.simulation;

import io.tidemark.broker.simulation.KnownReset.Commit;
import io.tidemark.broker.simulation.KnownReset.LastCommit;
import io.tidemark.broker.simulation.RunningConsumer.Offset;
import io.tidemark.broker.sync.reset.ResetStatus;
import io.tidemark.broker.wire.ResetSign;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The specification of resets: each is followed once, or is reported. It knows what the operator and the consumers have done, and sees of
 * the plug-in only its responses, its offset table and its warnings.
 */
final class ResetOracle {
    /** The time for a load and a write, and for a slave to find its master silent. */
    private static final int SETTLE_MILLIS = 4_000;

    /** A slave drops the commits that it has taken when it learns of its master's last write. */
    private static final int POLL_MILLIS = 1_000;

    /** The time that a healthy master needs to send a change. */
    private static final int SEND_MILLIS = 300;

    /** The time that a reset needs to reach an attached broker. */
    private static final int ARRIVAL_MILLIS = World.SLICE_MILLIS;

    /** A broker that has a reset has seen a consumer at an offset that descends from this reset, from an earlier one, or from none. */
    record Sighting(int reset, int ancestor, SimulatedBroker broker) {}

    /** Since when a lite pull consumer has repeated a commit, counted from its last redirection. */
    private record Repeated(Offset commit, long sinceMillis) {}

    final Map<ResetExemption, Integer> exemptions = new EnumMap<>(ResetExemption.class);

    /** The number of positions whose reset a consumer has taken, and of those that were reported as lost. */
    int followed;

    int reported;

    private final ResetSimulation site;
    private final World world;
    private final FrozenOffsets frozen;
    private final Map<Position, KnownReset> latest = new HashMap<>();
    private final Map<Position, LastCommit> lastCommits = new HashMap<>();
    private final Map<RunningConsumer.Queue, Repeated> repeats = new HashMap<>();

    /** Since when the same broker has served the consumers with Tidemark up. */
    private long steadyMillis;

    private @Nullable SimulatedBroker serving;

    /** A master that has taken commits while Tidemark was down, until it has loaded. */
    private @Nullable SimulatedBroker unloaded;

    /** Whether a consumer may have got an offset from a broker that could not know of a reset. */
    private boolean hadOutage;

    /** Whether a consumer has run that does not follow its group's offset. */
    boolean hadDissenter;

    ResetOracle(ResetSimulation site) {
        this.site = site;
        this.world = site.world;
        this.frozen = new FrozenOffsets(world);
    }

    void reset(Position position, long target, @Nullable SimulatedBroker tools) {
        latest.put(position, new KnownReset(world.newId(), target, world.millis, tools, lastCommits.get(position)));
        frozen.forgive();
    }

    /** Must be called after each slice of time. */
    void passed() {
        SimulatedBroker route = site.route();
        hadOutage |= !world.tidemark.isUp();
        if (route == null || !route.equals(serving) || !world.tidemark.isUp()) {
            steadyMillis = world.millis;
        }
        serving = route;
        if (unloaded != null && !unloaded.equals(route)) {
            latest.values().forEach(reset -> exempt(reset, ResetExemption.RESTART_WITHOUT_TIDEMARK));
            unloaded = null;
        } else if (unloaded != null && new ConsumerRequests(unloaded).hasLoaded()) {
            unloaded = null;
        }
        latest.forEach((position, reset) -> {
            reset.wasShared |= site.isShared(position);
            reset.hadMaster |= route != null && route.isMaster();
            if (route != null && route.isMaster() && new ConsumerRequests(route).stored(position) == reset.target) {
                // A load has come before the progress could reach Tidemark.
                reset.commits.removeIf(commit -> !commit.isDurable && commit.offset != reset.target);
            }
            if (reset.tools != null && reset.tools.equals(route) && reset.tools.isMaster()) {
                reset.wasSent |= world.millis - Math.max(reset.millis, steadyMillis) >= SEND_MILLIS;
            } else if (reset.tools != null && !reset.wasSent) {
                exempt(reset, ResetExemption.TOOLS_RESET_UNSENT);
            }
            for (int i = reset.commits.size() - 1; i >= 0 && !reset.commits.get(i).isDurable; i--) {
                Commit commit = reset.commits.get(i);
                // A slave cannot tell that a surviving consumer has taken a reset which its master has not released.
                boolean isKnown = commit.broker.isMaster()
                        || (reset.wasTakenOnSlave && !reset.wasToldLate)
                        || (!world.tidemark.isHeld(position) && commit.millis - steadyMillis >= POLL_MILLIS);
                commit.isDurable = isKnown && commit.broker.equals(route) && isSteadySince(commit.millis);
            }
        });
    }

    /** Checks both invariants. Must be called after each step and slice. */
    void check() {
        SimulatedBroker master = serving;
        if (master == null || !isSettled()) {
            frozen.forgive();
            latest.values().forEach(reset -> reset.statements.committer = null);
            return;
        }
        frozen.check();
        Map<Integer, ResetStatus> statuses = latest.isEmpty() ? Map.of() : new ConsumerRequests(master).statuses();
        latest.forEach((position, reset) -> {
            ResetStatus status = statuses.get(position.queueId());
            String objection = status == null || status.target != reset.target
                    ? null
                    : reset.statements.objection(status, master, site);
            if (status != null && objection != null) {
                world.fail(new Violation(
                        Violation.Kind.FALSE_STATEMENT, position + " is " + status.sign + ", but " + objection));
            }
        });
    }

    private boolean isSteadySince(long millis) {
        return world.millis - Math.max(millis, steadyMillis) >= SETTLE_MILLIS;
    }

    /** Whether the consumers' broker must have all resets. */
    boolean isSettled() {
        return serving != null
                && serving.equals(site.route())
                && serving.isMaster()
                && world.tidemark.isUp()
                && isSteadySince(0)
                && latest.values().stream().allMatch(reset -> isSteadySince(reset.millis));
    }

    private void exempt(KnownReset reset, ResetExemption exemption) {
        if (!reset.isOver) {
            world.trace(() -> "exempt: " + exemption);
            exemptions.merge(exemption, 1, Integer::sum);
            reset.isOver = true;
        }
    }

    private void failUnlessShared(KnownReset reset, Violation.Kind kind, String message) {
        if (reset.wasShared) {
            exempt(reset, ResetExemption.SHARED_QUEUE);
        } else {
            world.fail(new Violation(kind, message));
        }
    }

    /** Checks the offset that a consumer gets for its query. */
    Offset starts(SimulatedBroker broker, Position position, long offset) {
        world.trace(() -> position + " starts at " + offset + " on " + broker.host.name);
        KnownReset reset = latest.get(position);
        boolean isStale = reset != null && !reset.isOver && !reset.descendants.contains(offset);
        hadOutage |= broker.isSlave() && (isStale || (reset != null && !reset.hadMaster));
        if (reset != null && isStale && isSettled()) {
            failUnlessShared(
                    reset,
                    Violation.Kind.RESET_NOT_FOLLOWED,
                    position + " starts at " + offset + ", which is from before the reset to " + reset.target);
        }
        return moves(broker, position, offset);
    }

    /** Returns the offset that a push consumer commits when a broker has told it of a reset. It then queries. */
    Offset told(SimulatedBroker sender, Position position, long offset) {
        KnownReset reset = latest.get(position);
        // The broker takes its predecessor's request for its own, if both have the same offset.
        if (reset != null && (!sender.equals(site.route()) || (reset.wasToldLate && offset != reset.target))) {
            reset.wasToldLate = true;
            if (reset.takenOn != null) {
                exempt(reset, ResetExemption.OLD_COMMIT_AFTER_RESTART);
            } else if (unloaded != null && offset != reset.target) {
                exempt(reset, ResetExemption.RESTART_WITHOUT_TIDEMARK);
            }
        }
        return new Offset(offset, reset != null && reset.descendants.contains(offset) ? reset.id : 0);
    }

    /** Reports that a consumer handles a request 220 that has waited behind another one for the same queue. */
    void toldAgain(Position position) {
        KnownReset reset = latest.get(position);
        if (reset != null && !reset.commits.isEmpty()) {
            exemptions.merge(ResetExemption.SECOND_REQUEST, 1, Integer::sum);
            reset.commits.clear();
        }
    }

    /** Checks the redirected pull of a lite pull consumer. A stock broker overrides a seek only with a reset that it has assigned. */
    Offset redirected(SimulatedBroker broker, RunningConsumer consumer, Position position, long offset) {
        world.trace(() -> consumer + " is sent to " + offset + " of " + position);
        KnownReset reset = latest.get(position);
        RunningConsumer.Queue queue = consumer.queues.get(position.queueId());
        // RocketMQ redirects a long poll that waits at the load. That skips nothing, because the job has read to the
        // end.
        boolean isAtEnd = queue != null
                && queue.next != null
                && queue.next.value() == broker.store.queue(position).size();
        // Until the broker has a reset, it still delivers the one before, which can have the same target.
        if (consumer.kind == RunningConsumer.Kind.SEEKING
                && reset != null
                && (!broker.consumers.usesServerSide
                        || (wasLoaded(reset, broker) ? !isAtEnd : reset.takenMillis > reset.millis + ARRIVAL_MILLIS))) {
            world.fail(new Violation(Violation.Kind.SKIPS, "the seek of " + consumer + " is overridden"));
        }
        repeats.remove(queue);
        if (queue != null) {
            frozen.left(queue);
            queue.before = null;
        }
        return moves(broker, position, offset);
    }

    private static boolean wasLoaded(KnownReset reset, SimulatedBroker broker) {
        return reset.millis < broker.startMillis || (reset.takenOn != null && !reset.takenOn.equals(broker));
    }

    /**
     * Takes a pull that was served. Once a consumer that keeps its own offsets reads from the target, it is where the operator wants it.
     *
     * @param stored the master's offset before the pull
     * @return the pull's offset, which descends from the reset if another consumer has got there from it
     */
    Offset served(
            SimulatedBroker broker, RunningConsumer consumer, RunningConsumer.Queue queue, Offset from, long stored) {
        KnownReset reset = latest.get(queue.position);
        if (reset == null) {
            return from;
        }
        ResetStatements statements = reset.statements;
        boolean isAtTarget = from.value() == reset.target;
        queue.before = queue.hasSought ? null : queue.before;
        boolean passes = hasPassed(reset, queue, from, broker) && statements.hasFetchedBefore;
        statements.hasPassed |= passes;
        boolean wasUnseen = consumer.prefersSlave || !consumer.isRegistered();
        if (passes && isAtTarget && wasUnseen && consumer.kind.assigns() && !statements.hasJumped) {
            exemptions.merge(ResetExemption.UNSEEN_READS_TO_TARGET, 1, Integer::sum);
            statements.hasJumped = true;
        }
        statements.hasJumped |= from.reset() == reset.id || (isAtTarget && !passes);
        statements.hasRead |= from.reset() == reset.id || reset.descendants.contains(from.value());
        ResetStatus status = new ConsumerRequests(broker).statuses().get(queue.position.queueId());
        boolean isKnown =
                status != null && status.target == reset.target && world.millis >= reset.millis + ARRIVAL_MILLIS;
        // Before its heartbeat, a lite pull consumer cannot be told from one that keeps its own offsets.
        boolean mayChoose = consumer.kind.isLite() && !consumer.isRegistered() && isKnown && from.reset() != reset.id;
        reset.isOver |= isAtTarget && (consumer.kind.dissents() || mayChoose);
        // A tool's reset needs no time to arrive.
        statements.hasFetchedBefore |= from.value() < reset.target && (isKnown || broker.equals(reset.tools));
        if (from.value() < reset.target && isKnown) {
            queue.before = new Sighting(reset.id, from.reset(), broker);
        }
        boolean isTakenForSeek =
                isKnown && status != null && status.sign == ResetSign.SOUGHT && status.offset == from.value();
        if (isTakenForSeek
                && consumer.prefersSlave
                && !queue.hasSought
                && !statements.sought.isEmpty()
                && statements.sought.add(from.value())) {
            exemptions.merge(ResetExemption.SLAVE_READS_AFTER_SEEK, 1, Integer::sum);
        }
        Sighting reading = new Sighting(reset.id, reset.id, broker);
        if (queue.hasSought) {
            statements.sought.add(from.value());
            boolean leaves = reading.equals(queue.reading) && !isAtTarget && stored == reset.target;
            statements.leftOn = leaves ? broker : null;
        } else if (from.reset() == reset.id) {
            statements.leftOn = null;
            // A broker that has loaded the reset again cannot know that a consumer beyond the target has replayed.
            queue.reading = isKnown && from.value() == stored ? reading : queue.reading;
        }
        boolean joins = isKnown && from.value() == stored && !isAtTarget && reset.descendants.contains(stored);
        return joins && !consumer.kind.dissents() ? new Offset(stored, reset.id) : from;
    }

    /** Takes a commit, or a pull that the broker will serve after the consumer's heartbeat. */
    void continues(Position position, Offset offset) {
        KnownReset reset = latest.get(position);
        if (reset != null && offset.reset() == reset.id) {
            reset.statements.hasRead = true;
            reset.statements.hasJumped = true;
        }
    }

    /** Whether a consumer has been before the target since the reset, and has reached this offset from there by itself. */
    private static boolean hasPassed(
            KnownReset reset, RunningConsumer.Queue queue, Offset offset, SimulatedBroker broker) {
        return offset.value() >= reset.target && new Sighting(reset.id, offset.reset(), broker).equals(queue.before);
    }

    void left(RunningConsumer.Queue queue) {
        if (frozen.left(queue)
                && queue.memory != null
                && serving != null
                && new ConsumerRequests(serving).stored(queue.position) != queue.memory.value()) {
            exemptions.merge(ResetExemption.EARLY_STOP, 1, Integer::sum);
        }
    }

    void popped(ConsumerRequests broker, Position position, long offset, boolean isLocal) {
        KnownReset reset = latest.get(position);
        if (reset != null && starts(broker.broker(), position, offset).reset() == reset.id) {
            reset.statements.hasRead = true;
            reset.statements.hasJumped = true;
            reset.statements.leftOn = null;
            // A local proxy's POP that gets no message leaves no trace, and has nothing to acknowledge.
            frozen.committed(
                    position, null, broker.stored(position), !isLocal || broker.stored(position) > offset, true);
            store(reset, broker, broker.stored(position));
        }
    }

    private Offset moves(SimulatedBroker broker, Position position, long offset) {
        KnownReset reset = latest.get(position);
        if (reset != null
                && broker.isMaster()
                && !new ConsumerRequests(broker).hasLoaded()
                && !reset.commits.isEmpty()
                && (reset.descendants.contains(offset) || !world.tidemark.isHeld(position))) {
            exempt(reset, ResetExemption.RESTART_WITHOUT_TIDEMARK);
        }
        if (reset == null || !reset.descendants.contains(offset) || (broker.isSlave() && !reset.hadMaster)) {
            return new Offset(offset, 0);
        }
        if (broker.isSlave()
                && offset != world.tidemark.offset(position)
                && world.millis - steadyMillis < POLL_MILLIS) {
            exempt(reset, ResetExemption.UNCONFIRMED_START);
        }
        requireOnce(reset, position, offset);
        reset.takenMillis = world.millis;
        if (reset.takenOn == null) {
            reset.takenOn = broker;
            reset.wasTakenOnSlave = broker.isSlave();
            followed++;
        }
        return new Offset(offset, reset.id);
    }

    /** A group returns to the target only if its progress has had no time to reach Tidemark, or it has committed the target again. */
    private void requireOnce(KnownReset reset, Position position, long offset) {
        for (int i = reset.commits.size() - 1; i >= 0 && offset == reset.target && !reset.isOver; i--) {
            Commit commit = reset.commits.get(i);
            if (commit.offset == reset.target) {
                return;
            }
            if (commit.isDurable) {
                failUnlessShared(
                        reset,
                        Violation.Kind.STALE_RESET,
                        position + " returns to " + offset + ", although it has committed " + commit.offset);
            }
        }
    }

    /** Must be called when the broker has processed a commit. */
    void committed(ConsumerRequests broker, RunningConsumer consumer, RunningConsumer.Queue queue, Offset commit) {
        KnownReset reset = latest.get(queue.position);
        lastCommits.put(queue.position, new LastCommit(queue, commit.value()));
        if (reset == null) {
            return;
        }
        if (broker.broker().isMaster() && !world.tidemark.isUp() && !broker.hasLoaded()) {
            // Another one has ended in this slice, which passed() must still see.
            unloaded = unloaded == null ? broker.broker() : unloaded;
        }
        boolean isStored = broker.stored(queue.position) == commit.value();
        world.trace(() ->
                consumer + " commits " + commit + " of " + queue.position + (isStored ? "" : ", which is dropped"));
        boolean passes = hasPassed(reset, queue, commit, broker.broker())
                && (commit.value() > reset.target || consumer.kind.dissents());
        boolean isProgress = passes || commit.reset() == reset.id;
        // A consumer that has yet to handle its request 220 is still to be moved.
        boolean reads =
                !consumer.hasRequests() && new Sighting(reset.id, reset.id, broker.broker()).equals(queue.reading);
        frozen.committed(queue.position, queue, commit.value(), passes || reads, isProgress);
        ResetStatus status = broker.statuses().get(queue.position.queueId());
        if (status != null && status.target == reset.target) {
            reset.statements.committer = commit.value() == reset.target ? reset.statements.committer : consumer.link();
            queue.before = commit.value() < reset.target
                    ? new Sighting(reset.id, commit.reset(), broker.broker())
                    : queue.before;
        }
        // A consumer that queries and commits has continued, wherever it pulls.
        continues(queue.position, commit);
        if (passes && isStored && !reset.isOver) {
            // The consumer is past the messages that it was to skip.
            // Another has followed the reset, or the broker must say so.
            reset.isOver = reset.takenOn != null || (status != null && status.sign == ResetSign.UNSEEN);
        }
        if (commit.reset() == reset.id) {
            reset.descendants.add(commit.value());
            if (isStored && queue.isDropped) {
                requireOnce(reset, queue.position, commit.value());
            }
            if (isStored) {
                store(reset, broker, commit.value());
            }
            return;
        }
        // An application may leave a reset that it, or another consumer, has read from.
        reset.isOver |= consumer.kind.assigns() && isStored && reset.takenOn != null;
        if (isStored && status != null && status.sign == ResetSign.UNSEEN) {
            // The broker has said that it cannot tell. That is enough only for a consumer that it could not have moved.
            reset.isOver |= consumer.kind.dissents();
            if (reset.takenOn != null && consumer.heartbeatMillis >= 20_000) {
                exempt(reset, ResetExemption.LATE_HEARTBEAT);
            }
        }
        if (isStored && broker.broker().equals(reset.takenOn) && broker.broker().equals(unloaded)) {
            exempt(reset, ResetExemption.RESTART_WITHOUT_TIDEMARK);
        }
        LastCommit before = reset.before;
        if (isStored
                && consumer.kind.isLite()
                && before != null
                && !before.sender().equals(queue)
                && commit.value() < before.offset()) {
            exempt(reset, ResetExemption.TWO_READERS);
        }
        long reached = reset.commits.isEmpty() ? reset.target : reset.commits.get(reset.commits.size() - 1).offset;
        if (reset.takenOn != null
                && reached == commit.value()
                && isStored
                && queue.next != null
                && queue.next.value() == commit.value()) {
            // Two consumers have had the queue, and this one stands where the other has got from the reset.
            queue.next = new Offset(commit.value(), reset.id);
            return;
        }
        Repeated repeated = repeats.compute(
                queue,
                (same, last) -> last != null && last.commit.equals(commit) ? last : new Repeated(commit, world.millis));
        boolean hasTarget = queue.next != null && queue.next.reset() == reset.id;
        boolean waitsAtTarget = queue.next != null && hasTarget && queue.next.value() == reset.target;
        if (hasTarget
                && commit.value() > reset.target
                && (world.millis - repeated.sinceMillis >= 20_000 - RunningConsumer.COMMIT_MILLIS
                        || (queue.cache.isEmpty() && world.millis - reset.takenMillis >= 20_000))) {
            exempt(reset, ResetExemption.BLOCKED_LITE_PULL);
        } else if (reset.takenOn != null
                && (!reset.takenOn.equals(broker.broker()) || reset.wasTakenOnSlave)
                && !waitsAtTarget) {
            exempt(reset, ResetExemption.OLD_COMMIT_AFTER_RESTART);
        }
    }

    private void store(KnownReset reset, ConsumerRequests broker, long offset) {
        reset.descendants.add(offset);
        Commit last = reset.commits.isEmpty() ? null : reset.commits.get(reset.commits.size() - 1);
        if (last == null || last.offset != offset || !last.broker.equals(broker.broker())) {
            reset.commits.add(new Commit(offset, world.millis, broker.broker()));
        }
    }

    /** Takes a warning in a broker's log. */
    void warned(String message) {
        if (message.startsWith("notice=diverged")) {
            latest.values().forEach(reset -> exempt(reset, ResetExemption.DIVERGED));
        }
        boolean isLoss = message.contains("has ignored the reset");
        if (!isLoss && !message.startsWith("notice=dropped-changes")) {
            return;
        }
        boolean hasPassed = latest.values().stream().anyMatch(reset -> reset.statements.hasFetchedBefore);
        if (isLoss ? !hadDissenter && !hasPassed : !hadOutage && !hadDissenter) {
            world.fail(new Violation(Violation.Kind.FALSE_NOTICE, message));
        }
        latest.forEach((position, reset) -> {
            if (!reset.isOver && (!isLoss || message.contains("queueId=" + position.queueId()))) {
                reset.isOver = true;
                reported++;
            }
        });
    }

    /** Requires that a consumer, which has had the time, reads from its group's last reset. */
    void requireFollowed(RunningConsumer consumer) {
        for (RunningConsumer.Queue queue : consumer.queues.values()) {
            KnownReset reset = latest.get(queue.position);
            if (reset != null
                    && !reset.isOver
                    && queue.next != null
                    && queue.next.reset() != reset.id
                    && queue.next.value() != reset.target) {
                failUnlessShared(
                        reset,
                        Violation.Kind.RESET_NOT_FOLLOWED,
                        consumer + " has not followed the reset of " + queue.position + ", and nothing reports that");
            }
        }
    }
}
