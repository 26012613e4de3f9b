package io.tidemark.raft;

import io.tidemark.raft.start.Troubles;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

/**
 * What a store has of the process that it runs in.
 *
 * @param troubles told what the store waits for while it opens, and what needs a person's eye later
 * @param observer hears what the store does
 * @param onFault told when the store cannot go on; the process should then exit, on another thread
 * @param afterBurst runs a task soon, when the calling thread has brought all commits that it has at hand, so that they
 *     are proposed together; at once ({@code Runnable::run}) where nobody knows. A task that is handed over several times
 *     until then may run once
 * @param timer the node's shared scheduler, for periodic tasks that never block
 */
public record StoreHost(
        Troubles troubles,
        StoreObserver observer,
        Consumer<StoreFault> onFault,
        Executor afterBurst,
        ScheduledExecutorService timer) {}
