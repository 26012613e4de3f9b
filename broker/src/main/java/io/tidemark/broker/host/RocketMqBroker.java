package io.tidemark.broker.host;

import io.tidemark.broker.host.catalog.RocketMqCatalog;
import io.tidemark.broker.host.hook.Hooks;
import io.tidemark.broker.host.log.LogBeforeFiles;
import io.tidemark.broker.host.log.RocketMqLog;
import io.tidemark.broker.host.offsets.RocketMqFiles;
import io.tidemark.broker.host.offsets.StockOffsetTable;
import io.tidemark.broker.host.progress.FailedWrites;
import io.tidemark.broker.host.progress.OwnWrites;
import io.tidemark.broker.host.progress.PopCommitter;
import io.tidemark.broker.host.progress.PopRetries;
import io.tidemark.broker.host.progress.RocketMqDelayLevels;
import io.tidemark.broker.host.progress.TimerMessages;
import io.tidemark.broker.host.progress.TransactionChecks;
import io.tidemark.broker.host.release.Mechanism;
import io.tidemark.broker.host.release.Mechanisms;
import io.tidemark.broker.host.release.RocketMqVersion;
import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.host.replication.DledgerReplication;
import io.tidemark.broker.host.replication.HaReplication;
import io.tidemark.broker.host.replication.Rejoin;
import io.tidemark.broker.host.resets.RocketMqConsumers;
import io.tidemark.broker.replica.Replication;
import io.tidemark.broker.sync.port.Broker;
import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.port.Catalog;
import io.tidemark.broker.sync.port.DelayLevels;
import io.tidemark.broker.sync.port.Mode;
import io.tidemark.broker.sync.port.OwnService;
import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.sync.port.StoreFiles;
import io.tidemark.broker.sync.table.RowNames;
import java.io.IOException;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.store.config.BrokerRole;
import org.jspecify.annotations.Nullable;

/** A running RocketMQ broker. Its role is polled, because 4.9 has no callback and those of 5.x miss some changes. */
final class RocketMqBroker implements Broker {
    private final BrokerController controller;
    private final StockOffsetTable offsets;
    private final RocketMqLog log;
    private final RocketMqConsumers consumers;
    private final StoreFiles files;
    private final DelayLevels delayLevels;
    private final List<OwnService> ownServices = new ArrayList<>();
    private final FailedWrites failedWrites;
    private final OwnWrites ownWrites = new OwnWrites(this);
    private final RocketMqCatalog catalog;
    private final boolean controllerMode;
    private final boolean slaveMayAct;
    private final boolean endsLongPolls;

    /** Set by a service that the broker starts after it has locked its store and bound its ports, and stops early. */
    private final AtomicBoolean running;

    /** The role according to DLedger, or null without DLedger. */
    private final @Nullable Supplier<Role> dledger;

    /** Null for an observer, which leaves the broker as it is. */
    private final @Nullable PopCommitter popCommitter;

    private final @Nullable Rejoin rejoin;

    private volatile boolean hasLocalPopRecords;
    private volatile boolean hasStarted;

    /** The end of the log before the ports opened; -1 once the log may have changed since, other than by this master. */
    private long endAtStart;

    RocketMqBroker(
            BrokerController controller,
            StockOffsetTable offsets,
            RocketMqVersion version,
            Mechanisms mechanisms,
            Mode mode,
            int flushIntervalMillis,
            Hooks hooks)
            throws IOException {
        this.controller = controller;
        this.offsets = offsets;
        this.log = new RocketMqLog(controller, version, flushIntervalMillis);
        this.consumers = new RocketMqConsumers(controller, log);
        Object scheduler =
                Symbol.SCHEDULE.exists() ? Symbol.SCHEDULE.get(controller) : Symbol.SCHEDULE_OF_STORE.get(log.store);
        // The verdict of a release before 4.9.4 needs the offsets to name them as an exception.
        this.delayLevels = mechanisms.isOn(Mechanism.DELAY_LEVELS) || version.restartsQueues()
                ? RocketMqDelayLevels.of(scheduler)
                : RocketMqDelayLevels.none();
        LogBeforeFiles flushes = new LogBeforeFiles(log, mode);
        offsets.beforeWrites(flushes::beforeOffsets);
        this.files = new RocketMqFiles(
                Paths.get(controller.getMessageStoreConfig().getStorePathRootDir()),
                offsets.file(),
                Paths.get((String) Symbol.DELAY_FILE.get(scheduler)),
                flushes);
        this.controllerMode = Symbol.CONTROLLER_MODE.isTrue(controller.getBrokerConfig());
        this.slaveMayAct = Symbol.SLAVE_MAY_ACT.isTrue(controller.getBrokerConfig());
        this.endsLongPolls = mode != Mode.OBSERVE && mechanisms.isOn(Mechanism.SURVIVORS);
        this.running = (AtomicBoolean) Symbol.RUNNING.get(controller.getPullRequestHoldService());
        this.popCommitter = mode == Mode.OBSERVE ? null : new PopCommitter(controller);
        this.rejoin = mode == Mode.OBSERVE ? null : Rejoin.of(controller);
        Object member = log.dledgerState();
        this.dledger = member == null ? null : dledgerRole(member);
        this.endAtStart = dledger == null ? log.end() : -1;
        this.failedWrites = new FailedWrites(controller, log.store, mode, hooks);
        this.catalog = new RocketMqCatalog(controller, offsets, log);
        offsets.beforeCopies((row, positions) -> hooks.guard.run("copied offsets", () -> {
            if (ownWrites.pops(RowNames.group(row))) {
                catalog.rewindIfTopicIsMissing(row, positions);
            }
        }));
        hooks.dispatchLast(
                log.store, message -> hooks.guard.run("the count of own writes", () -> ownWrites.dispatch(message)));
        ownServices.add(new TransactionChecks(offsets, log));
        if (mechanisms.isOn(Mechanism.POP_RETRIES)) {
            ownServices.addAll(PopRetries.install(controller, this, log.writeBarrier(), hooks));
        }
        Object timers = Symbol.TIMER_STORE.call(controller);
        if (timers != null && mechanisms.isOn(Mechanism.TIMERS)) {
            ownServices.add(TimerMessages.install(timers, log, mode, hooks));
        }
    }

    private boolean hasSlaveRole() {
        return controller.getMessageStoreConfig().getBrokerRole() == BrokerRole.SLAVE;
    }

    @Override
    public Role role() {
        hasStarted = hasStarted || running.get();
        Role role = readRole();
        if (role.equals(Role.SLAVE) || role.isActing()) {
            endAtStart = -1;
        }
        failedWrites.follow(role);
        ownWrites.follow(role);
        catalog.follow(role);
        if (rejoin != null) {
            rejoin.follow(role, System.nanoTime());
        }
        if (popCommitter != null) {
            popCommitter.follow(role);
        }
        return role;
    }

    @Override
    public boolean hasRole(Role role) {
        return role.equals(readRole());
    }

    private Role readRole() {
        if (!running.get()) {
            // A container also shuts a broker down after a failed start.
            return hasStarted || Symbol.SHUT_DOWN.isTrue(controller) ? Role.STOPPED : Role.STARTING;
        }
        if (Symbol.ISOLATED.isTrue(controller)) {
            return Role.STARTING;
        }
        if (hasSlaveRole()) {
            boolean acting = slaveMayAct && !controllerMode && dledger == null && controller.isScheduleServiceStart();
            return acting ? Role.ACTING_MASTER : Role.SLAVE;
        }
        if (controller.getBrokerConfig().getBrokerId() != 0) {
            return Role.STARTING;
        }
        return controllerMode ? controllerRole() : dledger != null ? dledger.get() : Role.master(0);
    }

    private Role controllerRole() {
        LongSupplier learned = () -> controller.getReplicasManager().getMasterEpoch();
        // The store rejects an epoch below the last one in its file, as under a new controller.
        // The broker is master anyway.
        LongSupplier stored = () -> {
            long epoch = log.store.getStateMachineVersion();
            boolean isRejected = epoch == 0
                    && learned.getAsLong() < controller.getReplicasManager().getLastEpoch();
            return isRejected ? learned.getAsLong() : epoch;
        };
        return controllerRole(learned, stored, this::hasSlaveRole);
    }

    /**
     * Returns the role of a broker that was just seen as a master. A deposed master learns the new epoch, then gives up
     * its role, and only then passes the epoch to its store. The epoch file cannot confirm an epoch, because RocketMQ adds
     * no entry after an epoch without a message.
     */
    static Role controllerRole(LongSupplier learnedEpoch, LongSupplier storeEpoch, BooleanSupplier isSlave) {
        long epoch = storeEpoch.getAsLong();
        boolean confirmed = epoch != 0 && !isSlave.getAsBoolean() && epoch == learnedEpoch.getAsLong();
        return confirmed ? Role.master(epoch) : Role.STARTING;
    }

    /** Reads the term on both sides of the check, so that a deposed leader never reports its successor's term. */
    private static Supplier<Role> dledgerRole(Object member) {

        return () -> {
            long term = (Long) Symbol.TERM.get(member);
            boolean leads = Symbol.LEADS.isTrue(member);
            return leads && term == (Long) Symbol.TERM.get(member) ? Role.master(term) : Role.STARTING;
        };
    }

    @Override
    public long takeLogEnd() {
        long logEnd = endAtStart >= 0 ? Math.min(endAtStart, log.end()) : log.end();
        endAtStart = -1;
        return logEnd;
    }

    @Override
    public String address() {
        return controller.getBrokerAddr();
    }

    /** Returns whether the broker has locked its store and bound its ports, and has not begun to stop. Thread-safe. */
    boolean isRunning() {
        return running.get();
    }

    Replication replication() {
        Object member = log.dledgerState();
        if (member != null) {
            return new DledgerReplication(member);
        }
        Object service = Symbol.HA_SERVICE.call(log.store);
        return service == null ? Replication.NONE : new HaReplication(service);
    }

    /** Returns whether an address is that of this broker, or of the master whose table it copies. Thread-safe. */
    boolean isOwnOrMasterAddress(String address) {
        return address.equals(address())
                || address.equals(controller.getSlaveSynchronize().getMasterAddr());
    }

    @Override
    public boolean followsOtherThan(String address) {
        String master = controller.getSlaveSynchronize().getMasterAddr();
        return master != null && !master.equals(address);
    }

    @Override
    public BrokerOffsets offsets() {
        return offsets;
    }

    @Override
    public RocketMqLog log() {
        return log;
    }

    @Override
    public RocketMqConsumers consumers() {
        return consumers;
    }

    @Override
    public String cluster() {
        return controller.getBrokerConfig().getBrokerClusterName().trim();
    }

    @Override
    public Catalog catalog() {
        return catalog;
    }

    @Override
    public StoreFiles files() {
        return files;
    }

    @Override
    public DelayLevels delayLevels() {
        return delayLevels;
    }

    @Override
    public List<OwnService> ownServices() {
        return ownServices;
    }

    @Override
    public long ownRepeats() {
        return ownWrites.uncopied();
    }

    @Override
    public long deliveries(long delayed) {
        return ownWrites.deliveries(delayed);
    }

    @Override
    public boolean pops(String group) {
        return ownWrites.pops(group);
    }

    @Override
    public boolean hasFailedWrites() {
        return failedWrites.hasFailed();
    }

    @Override
    public boolean hasLocalPopRecords() {
        if (Symbol.LOCAL_POP_RECORDS.isTrue(controller.getBrokerConfig())) {
            hasLocalPopRecords = true;
        }
        return hasLocalPopRecords;
    }

    @Override
    public boolean deliversWhileActing() {
        return slaveMayAct && Symbol.REMOTE_ESCAPE.isTrue(controller.getBrokerConfig());
    }

    @Override
    public boolean endsLongPolls() {
        return endsLongPolls;
    }
}
