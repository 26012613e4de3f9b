package io.tidemark.broker.sync;

import io.tidemark.broker.sync.journal.StandbyJournal;
import io.tidemark.broker.sync.lineage.DelayOffsets;
import io.tidemark.broker.sync.lineage.StoreRecord;
import io.tidemark.broker.sync.lineage.TableState;
import io.tidemark.broker.sync.master.MasterTerm;
import io.tidemark.broker.sync.port.Broker;
import io.tidemark.broker.sync.port.Environment;
import io.tidemark.broker.sync.port.Mode;
import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.sync.report.Attempts;
import io.tidemark.broker.sync.report.Status;
import io.tidemark.broker.sync.slave.SlaveTerm;
import io.tidemark.broker.sync.term.Context;
import io.tidemark.broker.sync.term.Standby;
import io.tidemark.broker.sync.term.Term;
import io.tidemark.broker.wire.Tidemark;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replicates one broker's offsets. It follows the broker's role and runs a {@link Term} for each role. It has no thread:
 * {@link ReplicatorThreads} calls {@link #tick}, {@link #step} with {@link #finish}, {@link #follow} and {@link #recordSaves} from one
 * thread each. The other methods, and {@link BrokerEvents}, are for the broker's threads, and do not wait for Tidemark.
 *
 * <p>If a tick or a step fails, the broker serves offsets as a stock broker does, unless it is strict. Synchronous commits then fail.
 */
public final class Replicator {
    private static final long POLL_MILLIS = 10;
    private static final long RETRY_MILLIS = 5_000;
    private static final long MARK_NANOS = TimeUnit.SECONDS.toNanos(1);

    final Sleeper ticking = new Sleeper();
    final Sleeper stepping = new Sleeper();
    final Sleeper following = new Sleeper();
    final Sleeper recording = new Sleeper();

    private final Context context;
    private final AttachWait attachWait;
    private final Gate gate;
    private final InternalErrors errors;
    private final Mode mode;
    private final StandbyJournal journal;
    private final BrokerEvents events;
    private final StatusWriter status;
    /** Terms that have been replaced and must still be finished. */
    private final Queue<Term> ended = new ConcurrentLinkedQueue<>();

    private volatile Term term;

    /** Whether the broker has locked its store and has had a role. */
    private volatile boolean started;

    private volatile boolean stopped;

    /** Whether the role is polled only rarely, so that {@link #checkRole} must notice its change. */
    private volatile boolean settled;
    /** A new mark follows each save, so that a slave can tell a master's running table from one that was loaded without the plug-in. */
    private volatile boolean justSaved;

    /** Whether the last {@link #tick}, or the last {@link #step}, ended with an internal error. */
    private volatile boolean tickFailed;

    private volatile boolean stepFailed;
    // The following fields are guarded by this replicator.
    private volatile Role role = Role.STARTING;

    private long markedNanos;

    /** Must be called after the broker has loaded its offsets, and before it starts. */
    public Replicator(
            Broker broker,
            Supplier<Tidemark> connections,
            int attachTimeoutMillis,
            Mode mode,
            Environment environment,
            PluginLog logger) {
        this.context = new Context(broker, connections, attachTimeoutMillis, mode, environment, logger);
        this.mode = mode;
        this.errors = new InternalErrors(context);
        context.store.attempts.reportTo(errors::reportHook);
        this.attachWait = new AttachWait(context, isStrict());
        this.gate = attachWait.gate;
        this.status = new StatusWriter(this, context, errors);
        this.journal = new StandbyJournal(context.store, context.environment, context.logger);
        this.term = new StartingTerm(context, journal.restore(), true);
        this.events = new BrokerEvents(this, context, gate);
    }

    public BrokerEvents events() {
        return events;
    }

    public StatusWriter status() {
        return status;
    }

    Role role() {
        return role;
    }

    Term term() {
        return term;
    }

    /** A term that waits to retry keeps its pause. */
    void wakeStep() {
        if (term.status.cause.isEmpty() && !stepFailed) {
            stepping.wake();
        }
    }

    public Attempts attempts() {
        return context.store.attempts;
    }

    public PluginLog logger() {
        return context.logger;
    }

    public boolean isStrict() {
        return mode == Mode.STRICT;
    }

    public boolean observes() {
        return mode == Mode.OBSERVE;
    }

    /** Whether one of the plug-in's threads has an internal error at the moment. */
    public boolean hasFailed() {
        return tickFailed || stepFailed;
    }

    /** Reports an internal error in a hook, which the verdict then names. */
    public void failed(String hook, Throwable cause) {
        errors.reportHook(hook, cause);
    }

    /** Lets all requests through for good, because the plug-in's threads could not start. */
    public void abandon() {
        stop();
        tickFailed = true;
    }

    /** Logs an event, and schedules it for Tidemark's history. */
    public void record(String kind, String text) {
        context.notices.record(kind, text);
    }

    /** Returns the token of the claim that this broker holds as master, or 0. */
    public long token() {
        return stopped ? 0 : term.status.token;
    }

    /** Whether the previous master is known to serve none of this master's messages to the long polls that it held. */
    public boolean followsEndedPolls() {
        return term.followsEndedPolls();
    }

    /** Whether this master has loaded Tidemark's offsets or has stopped waiting, and knows of no master since its store's last run. */
    public synchronized boolean followsItself() {
        // An observer does not wait, but learns the same from its first merge.
        boolean hasLooked = observes() ? context.succession.hasAttached : attachWait.isOver();
        return role.isMaster() && hasLooked && !context.succession.followsOtherMaster;
    }

    public boolean isStopped() {
        return stopped;
    }

    Status.State state() {
        return hasFailed() ? Status.State.DETACHED : term.status.state;
    }

    /** Follows a change of role at once. Must precede each request and each step, and follow each new message. */
    public void checkRole() {
        if (settled && !context.store.broker.hasRole(role)) {
            tick();
        }
    }

    /** Follows the role, advances the mark, drives the resets and ends timeouts. Never waits. Returns the next pause in milliseconds. */
    public synchronized long tick() {
        try {
            followRole(context.store.broker.role());
            tickFailed = false;
        } catch (RuntimeException | Error e) {
            boolean first = !tickFailed;
            tickFailed = true;
            gate.update(isStrict() ? Gate.Mode.CLOSED : Gate.Mode.OPEN, context.environment.nanos());
            if (first) {
                errors.report(e);
            }
            context.delivery.release(DelayOffsets.NONE);
        } finally {
            settled = !tickFailed && !stopped && attachWait.isSettled(context.environment.nanos());
            context.inbox.commits.expire(context.environment.nanos());
        }
        return tickFailed || settled ? Term.IDLE_MILLIS : POLL_MILLIS;
    }

    private void followRole(Role now) {
        if (stopped || now.equals(Role.STOPPED)) {
            stop();
            return;
        }
        // A promotion does not stop a copy that is in flight, so it can land on the new master.
        if (!now.equals(role) || (role.isMaster() && context.store.mark.isReplaced())) {
            changeRole(now);
        }
        long nanos = context.environment.nanos();
        attachWait.check(term, stepFailed, nanos);
        context.inbox.resets.tick();
        if (role.isMaster() && attachWait.isOver() && (justSaved || nanos - markedNanos >= MARK_NANOS)) {
            justSaved = false;
            markedNanos = nanos;
            term.advanceMark();
        }
        Status.State state = state();
        String avoided = context.store.avoided.takeRecord(
                state == Status.State.ATTACHED, state == Status.State.SLAVE, context.store.broker::address, nanos);
        if (avoided != null) {
            record("resumed", avoided);
        }
        status.logIfDue(state, nanos);
    }

    private void changeRole(Role now) {
        attachWait.restart(now);
        Standby standby = term.standby();
        replaceTerm(new StartingTerm(context, standby, false));
        if (!role.equals(Role.STARTING)) {
            context.store.touched.restart();
            context.store.avoided.restart();
            context.inbox.resets.cancelAll();
            context.inbox.resets.early.restart();
            context.inbox
                    .commits
                    .take()
                    .waiters
                    .forEach(waiter -> waiter.fail("the broker's role changed; commit again on the master"));
        }
        if (now.equals(Role.SLAVE)) {
            context.inbox.deletedTopics.clear();
            context.succession.followsOtherMaster = true;
        }
        context.inbox.adminChanges.setRecording(!now.equals(Role.SLAVE));
        if (!started) {
            context.store.trustLoadedTable(now);
            started = true;
        }
        if (!now.equals(Role.STARTING)) {
            acceptCopy(standby);
            long logEnd =
                    now.isMaster() && !now.equals(role) ? context.store.broker.takeLogEnd() : context.store.log.end();
            replaceTerm(
                    now.isMaster()
                            ? new MasterTerm(context, now, logEnd, standby, journal)
                            : new SlaveTerm(context, standby, journal));
        }
        role = now;
        wakeAll();
    }

    private void wakeAll() {
        Stream.of(ticking, stepping, following, recording).forEach(Sleeper::wake);
    }

    private void replaceTerm(Term next) {
        Term old = term;
        term = next;
        old.abort();
        ended.add(old);
    }

    /**
     * Accepts a table that RocketMQ has copied while the broker was no slave: late from its old master, or from the slave that has acted
     * for it. That is no operator's edit, so it is trusted if the table that it replaced was.
     */
    private void acceptCopy(@Nullable Standby standby) {
        boolean isCopied = context.store.mark.isReplaced();
        context.succession.beganWithCopy = isCopied;
        if (isCopied) {
            context.logger.info(
                    "RocketMQ has copied another broker's offsets into this broker; comparing them with Tidemark's");
            context.store.mark.inheritTrust(context.store.record.id());
            context.store.mark.acceptRow();
            // The copied mark does not cover a row that only this broker had.
            context.store.mark.set(TableState.CHANGED_ON_SLAVE);
            if (standby != null) {
                standby.copied();
            }
        }
    }

    /** Runs the current term, which may wait for Tidemark or the disk. Returns the next pause in milliseconds. */
    public long step() {
        try {
            checkRole();
            Term current = term;
            finishEnded();
            long pauseMillis = current.equals(term) ? current.step() : POLL_MILLIS;
            stepFailed = false;
            return pauseMillis;
        } catch (RuntimeException | Error e) {
            stepFailed = true;
            errors.report(e);
            return RETRY_MILLIS;
        }
    }

    /** Keeps a slave's standby up to date, and may wait for Tidemark. Returns the next pause in milliseconds. */
    public long follow() {
        try {
            return term.follow();
        } catch (RuntimeException | Error e) {
            errors.report(e);
            return RETRY_MILLIS;
        }
    }

    /** Records the saves that have ended. Waits for the disk. Returns the next pause in milliseconds. */
    public long recordSaves() {
        // Only saves change such a master's record, and a crash before they are recorded does no harm.
        boolean isSettled = state() == Status.State.ATTACHED && !context.store.record.ranUnmerged();
        // A start that ends before it has a role must not pass for one without the plug-in.
        if (started
                || (context.store.record.source == StoreRecord.Source.RECORDED
                        && context.store.broker.files().isLocked())) {
            context.store.record.update();
        }
        return isSettled || settled ? Term.IDLE_MILLIS : POLL_MILLIS;
    }

    /**
     * Must be called by the thread that saves the offset file, before it writes. Waits for the disk.
     *
     * @param snapshot copies the table
     * @return the rows that the file must get
     */
    public <T extends Map<String, ? extends Map<Integer, Long>>> T beforeSave(Supplier<T> snapshot) {
        term.saving();
        T rows = snapshot.get();
        // A broker that fails to start also rewrites its file, which must not make an operator's file the broker's.
        if (started || context.store.record.source == StoreRecord.Source.RECORDED) {
            context.store.record.announce(rows);
        }
        justSaved = true;
        return rows;
    }

    /** Stops following the broker. */
    public synchronized void stop() {
        if (!stopped) {
            stopped = true;
            gate.update(
                    isStrict() && !attachWait.isOver() ? Gate.Mode.CLOSED : Gate.Mode.OPEN,
                    context.environment.nanos());
            term.stopping(attachWait.isOver());
            wakeAll();
        }
    }

    /** Sends the remaining changes after {@link #stop}. */
    public void finish() {
        finishEnded();
        term.finish(true);
    }

    private void finishEnded() {
        for (Term old = ended.poll(); old != null; old = ended.poll()) {
            old.finish(false);
        }
    }

    /** Makes a {@link #step} or {@link #finish} that is waiting for Tidemark return. */
    void abort() {
        term.abort();
    }
}
