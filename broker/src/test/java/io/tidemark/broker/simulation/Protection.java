package io.tidemark.broker.simulation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Derives from the events which moves Tidemark and each broker must have. What the plug-in <i>may</i> do counts from the first
 * moment, and what it <i>must</i> do only once it has had the time.
 *
 * <p>A new <i>era</i> begins when a master publishes a table that is unrelated to Tidemark's offsets, or Tidemark's data is replaced.
 */
final class Protection {
    /** How long a move may take to reach Tidemark: a slice each for the scan, the slave and the write. */
    static final int SEND_MILLIS = 300;

    /** How long a master may wait for a slave that has stalled or left. */
    private static final int SLAVE_WAIT_MILLIS = 5_000;

    /** How long a broker may take to come back after an outage: a request's timeout and the pause before the next. */
    static final int RECONNECT_MILLIS = 4_000;

    static final int MARK_MILLIS = 1_000;
    private static final int LATE_COPY_MILLIS = 1_500;

    final Checkpoints checkpoints;
    final Doubts doubts;
    final SlaveDuties slaves;

    private final World world;
    private final Claims claims;

    /** The move that Tidemark must have of each position, unless it has a later one. */
    final Map<Position, Move> stored = new HashMap<>();

    int era = 1;

    /** Whether a master has published its whole table in this era. */
    private boolean published;

    /** When a master last could take the claim. */
    long claimedMillis;

    /** The {@link Duty#rank} of the last master that must have merged. */
    private int mergedRank;

    /** That master's epoch, and when it last must have written. */
    private long mergedEpoch;

    private long writtenMillis;

    private boolean mayLackClaim;
    private boolean clashes;
    private boolean clashesInBackup;

    /** The logical time until which Tidemark may have had offsets from a jar without lineages; -1 if it never had. */
    private int olderReleaseUntil = -1;

    Protection(World world) {
        this.world = world;
        this.claims = new Claims(world);
        this.checkpoints = new Checkpoints(world);
        this.doubts = new Doubts(world, this);
        this.slaves = new SlaveDuties(world, this);
    }

    /** Whether a log must have Tidemark's checkpoint. */
    boolean isProvenBy(Store store) {
        return published && checkpoints.hasMessage() && checkpoints.areIn(store);
    }

    boolean isPublished() {
        return published;
    }

    boolean clashes() {
        return clashes;
    }

    boolean hasOlderReleaseRunSince(Move move) {
        return move.id() <= olderReleaseUntil;
    }

    /** Returns why nothing is expected of a broker, or null. */
    @Nullable
    Exemption handicap(SimulatedBroker broker) {
        return broker.observes ? Exemption.NOT_IN_FULL_MODE : whyNotPublishing(broker);
    }

    private @Nullable Exemption whyNotPublishing(SimulatedBroker broker) {
        if (broker.plugin == null) {
            return Exemption.NOT_IN_FULL_MODE;
        }
        if (world.tidemark.nodes == Setup.Nodes.WITHOUT_LINEAGES) {
            return Exemption.NODES_WITHOUT_LINEAGES;
        }
        if (clashes) {
            return Exemption.NAME_CLASH;
        }
        return broker.isMaster() && !broker.host.equals(world.masterHost) ? Exemption.DEPOSED : null;
    }

    /** Returns why a broker may lack the latest stored move of a position, or null if it must have that move. */
    @Nullable
    Exemption exemption(SimulatedBroker broker, Position position) {
        Exemption handicap = handicap(broker);
        if (handicap != null) {
            return handicap;
        }
        boolean lacksClaim = broker.isSlave() || (!broker.duty.merged && whyNotLoaded(broker) != null);
        if (lacksClaim && world.oracle.resets.mayHold(position)) {
            return Exemption.RESET_HELD_FOR_MASTER;
        }
        Duty duty = broker.duty;
        Move known = known(broker, position);
        if (known.id() > 0 && known.id() >= best(duty, position).id()) {
            return null;
        }
        if (duty.waived.containsKey(position)) {
            return duty.obstacle != null ? duty.obstacle : duty.doubts.getOrDefault(position, Exemption.NAME_CLASH);
        }
        Exemption doubt = doubts.of(broker, position);
        Exemption unloaded = whyNotLoaded(broker);
        // A master can read all that a silent predecessor wrote without the claim.
        boolean canRead =
                unloaded == Exemption.CLAIM_NOT_EXPIRED && stored(position).kind() != Move.Kind.COMMIT_ON_SLAVE;
        return duty.merged ? null : doubt != null ? doubt : canRead ? null : unloaded;
    }

    private @Nullable Exemption whyNotLoaded(SimulatedBroker broker) {
        Duty duty = broker.duty;
        if (duty.obstacle != null) {
            return duty.obstacle;
        }
        return isInContact(broker) ? duty.delay : Exemption.TIDEMARK_UNREACHABLE;
    }

    /** Whether a master that serves requests must have loaded Tidemark's offsets. */
    boolean hasLoaded(SimulatedBroker broker) {
        return handicap(broker) == null && world.millis > broker.duty.beganMillis && whyNotLoaded(broker) == null;
    }

    /** Whether a master must have read Tidemark's offsets before a move of its own. A consumer waits for that without the claim too. */
    boolean followsLoad(SimulatedBroker master, Move move) {
        return hasLoaded(master)
                || (handicap(master) == null
                        && whyNotLoaded(master) == Exemption.CLAIM_NOT_EXPIRED
                        && move.kind() == Move.Kind.COMMIT);
    }

    /** Returns the move at or after which a broker must resume. */
    Move owed(SimulatedBroker broker, Position position) {
        Exemption exemption = exemption(broker, position);
        if (handicap(broker) != null || exemption == Exemption.RESET_HELD_FOR_MASTER) {
            return Move.NONE;
        }
        Move known = known(broker, position);
        return exemption == null ? Move.later(known, stored.getOrDefault(position, Move.NONE)) : known;
    }

    /** Returns the last move that a broker must have without asking Tidemark. */
    private static Move known(SimulatedBroker broker, Position position) {
        return Move.later(
                broker.duty.known.getOrDefault(position, Move.NONE),
                broker.tables.ancestry.included.getOrDefault(position, Move.NONE));
    }

    Move stored(Position position) {
        return stored.getOrDefault(position, Move.NONE);
    }

    /** Returns the move that a broker would owe without any exemption. */
    Move best(Duty duty, Position position) {
        return Move.later(duty.waived.getOrDefault(position, Move.NONE), stored.getOrDefault(position, Move.NONE));
    }

    boolean isInContact(SimulatedBroker broker) {
        return world.millis >= broker.contactMillis && canReach(broker);
    }

    private boolean canReach(SimulatedBroker broker) {
        return world.tidemark.isUp() && !broker.host.cutOff && !broker.paused;
    }

    /** Gives a broker the duty of its new role. */
    void roleChanged(SimulatedBroker broker, boolean wasSlave) {
        Duty before = broker.duty;
        if (wasSlave) {
            SavedStandby.record(broker);
        }
        Duty duty = new Duty(world.newId(), world.millis);
        broker.duty = duty;
        duty.isFirst = before.id == 0;
        broker.store.wasSlave |= broker.isSlave();
        duty.precedes = doubts.precedes(broker.tables.ancestry);
        if (!broker.isSlave()) {
            duty.rank = ++doubts.masters;
            duty.mayHaveOtherTail = broker.store.wasSlave || broker.startedEmpty;
            duty.doubtsSlaves = broker.store.ranWithoutTidemark;
            broker.store.ranWithoutTidemark = true;
            broker.tables.ancestry.written(duty, world.millis);
        }
        if (wasSlave) {
            duty.known.putAll(before.known);
        } else if (duty.isFirst) {
            SavedStandby.started(world, broker);
        }
        clashes |= broker.host.equals(world.otherHost) && broker.host.jar != Host.Jar.NONE;
        if (broker.host.jar == Host.Jar.RELEASED) {
            olderReleaseUntil = Integer.MAX_VALUE;
        }
        duty.obstacle = obstacle(broker);
        if (!broker.isSlave() && world.setup.replication() != Setup.Replication.CONTROLLER) {
            claims.await(broker);
        }
        awaitOutranking(broker);
        if (broker.host.jar == Host.Jar.RELEASED) {
            mayRun(broker);
        }
        world.oracle.resets.mayReach(broker);
    }

    private @Nullable Exemption obstacle(SimulatedBroker broker) {
        if (broker.tables.ancestry.era == Ancestry.UNCONFIRMED) {
            return Exemption.UNCONFIRMED_COPY;
        }
        if ((broker.tables.ancestry.era != era && broker.tables.ancestry.era != Ancestry.BLANK)
                || (!published && era > 1)) {
            return Exemption.UNRELATED_TABLE;
        }
        if (!checkpoints.areIn(broker.store)) {
            return Exemption.LOG_LACKS_CHECKPOINT;
        }
        if (!checkpoints.hasMessage() && (broker.isSlave() ? broker.store.readable : broker.takeLogEnd()) > 0) {
            return Exemption.EMPTY_CHECKPOINT;
        }
        // A slave that has followed the offsets of an earlier era belongs to that era, even with an empty table.
        boolean isEmpty = Doubts.beganEmpty(broker, Position.ALL)
                && (broker.startEra == era || (broker.duty.isFirst && !broker.isSlave()));
        return broker.tables.ancestry.relatedAt < doubts.declinedAt && !isEmpty ? Exemption.FORKED_TABLE : null;
    }

    void moved(SimulatedBroker broker, Position position, Move move) {
        Duty duty = broker.duty;
        if (!broker.isSlave()) {
            duty.known.put(position, move);
        }
        Ancestry ancestry = broker.tables.ancestry;
        ancestry.written(duty, world.millis);
        if (ancestry.mergedAt == 0
                && !position.isOwn()
                && (broker.isSlave() ? ancestry.relatedAt == 0 : !followsLoad(broker, move))) {
            ancestry.mergedAt = -1;
        }
        if (broker.isSlave() || move.rewinds()) {
            ancestry.laterCommits.remove(position);
        }
        duty.unsent.add(new Duty.Unsent(position, move, world.millis));
    }

    /** Records that Tidemark must have a move. */
    void store(Position position, Move move) {
        if (!world.oracle.resets.mayOverrule(position, move)) {
            stored.merge(position, move, Move::later);
            doubts.storedResets.addAll(move.resets());
            checkpoints.stored(move);
            world.oracle.resets.stored(position, move);
        }
    }

    /** Records what a broker may do in the slice that begins. */
    void mayRun(SimulatedBroker broker) {
        Duty duty = broker.duty;
        if (!canReach(broker)) {
            broker.contactMillis = world.millis + RECONNECT_MILLIS;
        }
        world.oracle.resets.mayGiveWay(broker);
        if (broker.isSlave()) {
            duty.obstacle = obstacle(broker);
            return;
        }
        broker.tables.ancestry.written(duty, world.millis);
        duty.forked |= !duty.merged && doubts.hasForked(broker);
        if (!duty.merged && !isInContact(broker)) {
            duty.delay = Exemption.TIDEMARK_UNREACHABLE;
            duty.claimMillis = Math.max(duty.claimMillis, broker.contactMillis + Claims.EXPIRY_MILLIS);
        }
        awaitOutranking(broker);
        boolean isReplaced = world.slaveHosts.contains(broker.host) && broker.isMaster();
        boolean hasLost = published && duty.rank < mergedRank && isReplaced;
        boolean fenced =
                hasLost && broker.role().epoch < mergedEpoch && world.millis - writtenMillis < Claims.OUTRANKED_MILLIS;
        if (broker.host.jar == Host.Jar.NONE
                || broker.paused
                || broker.host.cutOff
                || !world.tidemark.mayAccept()
                || fenced) {
            return;
        }
        if (hasLost) {
            mayTakeClaimBack(broker);
        }
        if (isReplaced && world.masterHost.broker != null) {
            world.masterHost.broker.duty.mayHaveLostClaim |= world.masterHost.broker.duty.mayHaveWritten;
        }
        if (!duty.merged && duty.obstacle == null && obstacle(broker) != null) {
            duty.obstacle = obstacle(broker);
            duty.mayHaveWritten = false;
            world.oracle.resets.mayReach(broker);
        }
        if (!duty.mayHaveWritten) {
            duty.mayHaveWritten = true;
            waive(broker);
        }
        if (!duty.merged) {
            claimedMillis = world.millis;
            if (duty.obstacle != null) {
                doubts.declined(broker);
            }
            doubts.forkedAt =
                    duty.obstacle != null || duty.forked || handicap(broker) != null ? world.newId() : doubts.forkedAt;
            broker.tables.ancestry.loadedAt = world.newId();
            if (broker.store.file != null) {
                // A master saves its table with the merge.
                broker.store.file.ancestry.loadedAt = broker.tables.ancestry.loadedAt;
            }
        }
        claims.mayHold(broker);
        checkpoints.mayPublish(broker);
    }

    private void awaitOutranking(SimulatedBroker broker) {
        if (!broker.isSlave()
                && !broker.duty.merged
                && !(broker.isMaster() && world.slaveHosts.contains(broker.host))) {
            claims.awaitOutranking(broker);
        }
    }

    /** Records that a replaced master may take the claim, because the epochs have restarted or its successor has long been silent. */
    private void mayTakeClaimBack(SimulatedBroker replaced) {
        world.trace(() -> "oracle: " + replaced.host.name + " may take the claim back");
        replaced.duty.merged = false;
        replaced.duty.mayHaveWritten = false;
        world.oracle.pledges.cancel();
        world.oracle.resets.doubtAll();
        for (SimulatedBroker broker : world.brokers()) {
            broker.duty.obstacle = Exemption.UNRELATED_TABLE;
        }
        SimulatedBroker master = world.masterHost.broker;
        if (master != null) {
            master.duty.mayHaveLostClaim = true;
            master.duty.known.values().removeIf(move -> move.id() < master.duty.id);
            mergeAgain(master.duty, Exemption.OUTRANKED, RECONNECT_MILLIS);
        }
    }

    /** Gives up the stored moves that a new master may decline and overwrite. */
    private void waive(SimulatedBroker master) {
        Duty duty = master.duty;
        boolean unrelated = duty.obstacle == Exemption.UNRELATED_TABLE
                || duty.obstacle == Exemption.UNCONFIRMED_COPY
                || whyNotPublishing(master) != null;
        Position.ALL.forEach(position -> duty.doubts.compute(
                position,
                (key, old) -> master.tables.isBeyondQueue(position, master.store)
                        ? Exemption.FORKED_TABLE
                        : doubts.of(master, position)));
        duty.doubts.forEach((position, doubt) -> {
            doubts.contestedAt.put(position, world.newId());
            if (doubt == Exemption.FORKED_TABLE || doubt == Exemption.UNSENT_RESET) {
                // Nothing shows whether the row is older or newer than a reset that waits in Tidemark.
                world.oracle.resets.doubt(position);
            }
        });
        for (Position position : List.copyOf(stored.keySet())) {
            if (unrelated || duty.obstacle != null || master.observes || duty.doubts.containsKey(position)) {
                duty.waived.put(position, stored.remove(position));
                world.brokers().stream()
                        .filter(SimulatedBroker::isSlave)
                        .forEach(slave -> slave.duty.known.remove(position));
            }
        }

        if (unrelated) {
            era++;
            published = false;
        }
    }

    /** Records what a broker must have done in the slice that ends. */
    void hasRun(SimulatedBroker broker) {
        Duty duty = broker.duty;
        if (!broker.isSlave() && claims.mayHaveJustWritten(broker)) {
            checkpoints.mayPublish(broker);
        }
        if (broker.paused || (broker.isSlave() ? world.replicas.hasMaster() : !world.replicas.keepUpWith(broker))) {
            duty.steadyMillis = world.millis;
        }
        if (whyNotPublishing(broker) != null || !isInContact(broker)) {
            return;
        }
        if (broker.isSlave()) {
            slaves.follow(broker);
        } else {
            publish(broker);
        }
    }

    /** Whether nothing keeps a master from publishing a move at once. */
    boolean isHealthy(SimulatedBroker master) {
        return master.duty.merged
                && master.duty.inStepMillis == world.millis
                && handicap(master) == null
                && isInContact(master)
                && sendMillis(master) == SEND_MILLIS;
    }

    /** Returns how long a master may take to publish a move. */
    private int sendMillis(SimulatedBroker master) {
        // The batch in flight, each change of an admin tool, and the move's own batch wait for the log in turn.
        int waits = 2;
        for (Duty.Unsent unsent : master.duty.unsent) {
            waits += unsent.move().rewinds() ? 1 : 0;
        }
        int readable = world.setup.transientPool() ? waits * SimulatedBroker.TRANSIENT_MILLIS : 0;
        return SEND_MILLIS + readable + (world.replicas.mayDelay(master) ? SLAVE_WAIT_MILLIS : 0);
    }

    private void publish(SimulatedBroker master) {
        Duty duty = master.duty;
        long sentMillis = world.millis - sendMillis(master);
        if (!duty.merged && world.millis > duty.claimMillis && hasLoaded(master)) {
            // An outage that follows takes away nothing that a consumer could have had by now.
            stored.forEach((position, move) -> {
                if (exemption(master, position) == null) {
                    duty.known.merge(position, move, Move::later);
                }
            });
        }
        // A master on another log leaves Tidemark alone until it has offsets.
        // An observer does so while Tidemark has offsets without a claim.
        if (!duty.merged
                && duty.obstacle != null
                && (!master.tables.twinHasOffsets() || (master.observes && mayLackClaim))) {
            duty.claimMillis = Math.max(duty.claimMillis, world.millis);
        }
        if (Math.max(duty.claimMillis, master.contactMillis) > sentMillis) {
            return;
        }
        if (!duty.merged) {
            world.trace(() -> "oracle: " + master.host.name + " must have merged; obstacle=" + duty.obstacle);
            duty.merged = true;
            master.store.ranWithoutTidemark = false;
            master.store.wasSlave = false;
            mergedRank = duty.rank;
            mergedEpoch = master.role().epoch;
            published = true;
            mayLackClaim = false;
            int mergedAt = world.newId();
            master.tables.ancestry.merged(era, mergedAt, master.observes ? Map.of() : stored);
            if (!master.observes && master.store.file != null) {
                // A restart must not undo the merge.
                master.store.file.ancestry.merged(era, mergedAt, stored);
                master.store.file.savedAfterLoss = master.startedEmpty;
            }
            olderReleaseUntil = Math.min(olderReleaseUntil, world.newId());
            stored.forEach((position, move) -> duty.known.merge(position, move, Move::later));
            claims.mustHold(master);
            checkpoints.merged(master);
        }
        duty.inStepMillis = world.millis;
        writtenMillis = sentMillis - MARK_MILLIS;
        duty.publishedMillis = sentMillis;
        checkpoints.published(sentMillis);
        while (!duty.unsent.isEmpty() && duty.unsent.get(0).millis() <= sentMillis) {
            Duty.Unsent sent = duty.unsent.remove(0);
            store(sent.position(), sent.move());
        }
    }

    /** Records that a copy from the previous master has replaced a master's rows. */
    void copiedLate(SimulatedBroker from, SimulatedBroker master) {
        // RocketMQ has saved the copy before the plug-in could trust it.
        Objects.requireNonNull(master.store.file).ancestry.era = Ancestry.UNCONFIRMED;
        if (!from.duty.merged) {
            master.tables.ancestry.era = Ancestry.UNCONFIRMED;
            master.duty.obstacle = Exemption.UNCONFIRMED_COPY;
        }
        Duty duty = master.duty;
        duty.known.clear();
        duty.unsent.clear();
        duty.precedes = false;

        mergeAgain(duty, Exemption.LATE_COPY, LATE_COPY_MILLIS);
        world.oracle.resets.doubtAll();
    }

    private void mergeAgain(Duty duty, Exemption delay, int withinMillis) {
        duty.merged = false;
        duty.inStepMillis = -1;
        duty.mayHaveWritten = false;
        duty.delay = delay;
        duty.claimMillis = Math.max(duty.claimMillis, world.millis + withinMillis);
    }

    void backedUp() {
        clashesInBackup = clashes;
    }

    /** Records that an operator has wiped or restored Tidemark, or has made it forget the broker. */
    void dataReplaced(boolean fromBackup) {
        stored.clear();
        mayLackClaim = true;
        era++;
        published = false;
        clashes = world.otherHost.broker != null || (fromBackup && clashesInBackup);
        claims.replaced();
        world.oracle.resets.doubtAll();
        for (SimulatedBroker broker : world.brokers()) {
            broker.duty.obstacle = Exemption.UNRELATED_TABLE;
            broker.duty.unreported = null;
            broker.duty.waived.clear();
            broker.duty.known.values().removeIf(move -> broker.isSlave() || move.id() < broker.duty.id);
            broker.contactMillis = world.millis + RECONNECT_MILLIS;
            if (!broker.isSlave()) {
                broker.duty.mayHaveLostClaim = true;
                mergeAgain(broker.duty, Exemption.UNRELATED_TABLE, RECONNECT_MILLIS);
            }
        }
    }
}
