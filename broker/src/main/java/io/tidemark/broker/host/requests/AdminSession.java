package io.tidemark.broker.host.requests;

import io.netty.channel.Channel;
import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import io.tidemark.broker.host.remoting.ChannelConnection;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.wire.AdminCommand;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What one connection has recently asked of the broker. Admin tools carry out some commands with a consumer's request 15, so only
 * the requests before it show that a commit is an admin's, and which commits belong to one command. Thread-safe.
 */
final class AdminSession {
    private static final AttributeKey<AdminSession> KEY = AttributeKey.valueOf("tidemarkAdminSession");

    /** The longest pause between two requests of a command. Twice the request timeout of mqadmin. */
    private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    /** A dashboard can run several commands on one connection at once. */
    private static final int LOOK_UPS_MAX = 16;

    /** A command with more positions continues as another one. */
    private static final int POSITIONS_MAX = 65_536;

    private final String address;
    private final LongSupplier nanoClock;

    private volatile boolean consumer;

    /** The group whose progress was read last, or "". */
    private String inspectedGroup = "";

    /** The response with that group's progress. */
    private String progress = "";

    private long activeNanos;
    private final Deque<String> lookUps = new ArrayDeque<>();
    private @Nullable Commit lastCommit;
    private long committedNanos;

    private @Nullable AdminCommand command;
    private String subject = "";

    /** The positions or rows that {@link #command} has changed. */
    private final Set<Object> changed = new HashSet<>();

    /** A synchronous commit from a connection that is not a consumer's. */
    static final class Commit {
        final String row;
        final int queueId;
        final long before;
        final long after;

        /** The command as part of which the commit was recorded, or null. */
        final @Nullable AdminCommand command;

        Commit(String row, int queueId, long before, long after, @Nullable AdminCommand command) {
            this.row = row;
            this.queueId = queueId;
            this.before = before;
            this.after = after;
            this.command = command;
        }
    }

    AdminSession(String address, LongSupplier nanoClock) {
        this.address = address;
        this.nanoClock = nanoClock;
        this.activeNanos = nanoClock.getAsLong();
    }

    static AdminSession of(Channel channel) {
        Attribute<AdminSession> attribute = channel.attr(KEY);
        if (attribute.get() == null) {
            attribute.compareAndSet(null, new AdminSession(ChannelConnection.hostOf(channel), System::nanoTime));
        }
        return attribute.get();
    }

    /** Notes that the connection has asked where to resume a queue, as consumers and proxies do, and admin tools do not. */
    void markAsConsumer() {
        consumer = true;
    }

    boolean isConsumer() {
        return consumer;
    }

    /** Notes that the connection has read a group's progress, as a clone and the reset of a stopped group do first. */
    synchronized void inspected(String group, String response) {
        expire();
        inspectedGroup = group;
        progress = response;
        activeNanos = nanoClock.getAsLong();
        if (command != null && command.kind == AdminCommand.Kind.CLONE) {
            end();
        }
    }

    /** Returns the group whose progress the connection has just read, or "". */
    synchronized String inspectedGroup() {
        expire();
        return inspectedGroup;
    }

    /** Whether the group whose progress the connection has just read had this offset in any queue. */
    synchronized boolean hasRead(long offset) {
        String field = "\"consumerOffset\":" + offset;
        return progress.contains(field + ',') || progress.contains(field + '}');
    }

    /** Notes the offset that the broker has returned for a time or for the end of a queue. */
    synchronized void lookedUp(String topic, int queueId, long offset) {
        if (lookUps.size() == LOOK_UPS_MAX) {
            lookUps.remove();
        }
        lookUps.add(topic + ' ' + queueId + ' ' + offset);
    }

    /** Whether the connection has read a group's progress and then looked up this offset. A look-up counts only once. */
    synchronized boolean takeLookUp(String row, int queueId, long offset) {
        expire();
        return lookUps.remove(RowNames.topic(row) + ' ' + queueId + ' ' + offset);
    }

    synchronized void committed(Commit commit) {
        lastCommit = commit;
        committedNanos = nanoClock.getAsLong();
    }

    /** Returns the connection's last commit if it has just set this position to this offset, and forgets it. */
    synchronized @Nullable Commit takeCommit(String row, int queueId, long offset) {
        Commit last = lastCommit;
        lastCommit = null;
        boolean recent = nanoClock.getAsLong() - committedNanos < PAUSE_NANOS_MAX;
        return last != null && recent && last.row.equals(row) && last.queueId == queueId && last.after == offset
                ? last
                : null;
    }

    /**
     * Returns the command to which a request belongs: the current one, unless that is of another kind or subject, or has already
     * changed one of the targets.
     */
    synchronized AdminCommand continued(AdminCommand.Kind kind, String about, String reason, Collection<?> targets) {
        expire();
        AdminCommand current = command;
        if (current == null
                || current.kind != kind
                || !subject.equals(about)
                || changed.size() >= POSITIONS_MAX
                || targets.stream().anyMatch(changed::contains)) {
            current = single(kind, reason);
            command = current;
            subject = about;
        }
        changed.addAll(targets);
        activeNanos = nanoClock.getAsLong();
        return current;
    }

    /** Returns a new command that ends with its request. */
    synchronized AdminCommand single(AdminCommand.Kind kind, String reason) {
        end();
        long operation = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        return new AdminCommand(kind, address, reason, operation);
    }

    /** Ends the current command. */
    synchronized void end() {
        command = null;
        changed.clear();
    }

    private void expire() {
        if (nanoClock.getAsLong() - activeNanos >= PAUSE_NANOS_MAX) {
            end();
            inspectedGroup = "";
            progress = "";
            lookUps.clear();
        }
    }
}
