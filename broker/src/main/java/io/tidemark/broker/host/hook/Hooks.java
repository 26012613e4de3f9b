package io.tidemark.broker.host.hook;

import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.sync.report.HookGuard;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.apache.rocketmq.store.CommitLogDispatcher;
import org.apache.rocketmq.store.DefaultMessageStore;

/**
 * The objects and threads that one installation has put into a broker. Each must be added through this class, or a broker
 * that is called stock after a failure would keep it. Used only by the installing thread, except for the {@link #guard}.
 */
public final class Hooks {
    public final HookGuard guard;

    private final PluginLog logger;
    private final Deque<Runnable> removals = new ArrayDeque<>();

    public Hooks(PluginLog logger) {
        this.logger = logger;
        this.guard = new HookGuard(logger);
    }

    /** Adds a hook. The removal also runs if the installation fails half-way, or has not begun. */
    public void add(Runnable installation, Runnable removal) {
        onRemoval(removal);
        installation.run();
    }

    /** Adds a step to {@link #removeAll}. */
    public void onRemoval(Runnable removal) {
        removals.push(removal);
    }

    /** Replaces the value of one of RocketMQ's fields. */
    public void replace(Symbol field, Object target, Object value) {
        Object stock = field.get(target);
        add(() -> field.set(target, value), () -> field.set(target, stock));
    }

    /** Shows each new message to a dispatcher before RocketMQ indexes it. */
    public void dispatchFirst(DefaultMessageStore store, CommitLogDispatcher dispatcher) {
        List<CommitLogDispatcher> all = store.getDispatcherList();
        add(() -> all.add(0, dispatcher), () -> all.remove(dispatcher));
    }

    /** Shows each new message to a dispatcher after RocketMQ has indexed it. */
    public void dispatchLast(DefaultMessageStore store, CommitLogDispatcher dispatcher) {
        List<CommitLogDispatcher> all = store.getDispatcherList();
        add(() -> all.add(dispatcher), () -> all.remove(dispatcher));
    }

    /** Removes the hooks from a broker that has not started, the newest first. Returns false if any may remain. */
    public boolean removeAll() {
        boolean isStock = true;
        while (!removals.isEmpty()) {
            try {
                removals.pop().run();
            } catch (RuntimeException | Error e) {
                isStock = false;
                logger.error("cannot remove a hook of the plug-in", e);
            }
        }
        return isStock;
    }
}
