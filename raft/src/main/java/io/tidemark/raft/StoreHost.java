package io.tidemark.raft;

import io.tidemark.raft.start.Troubles;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

/**
 * The services that a store needs from the process that it runs in.
 *
 * @param troubles receives the store's active warnings, including what it waits for while it opens
 * @param observer receives the store's events, for metrics
 * @param onFault called when the store cannot continue; the process should then exit, on another thread
 * @param afterBurst runs a task once the calling thread has submitted all commits that it has read, so that they share a
 *     log entry. A task that is submitted several times before then may run only once. {@code Runnable::run} is valid
 * @param timer the node's shared scheduler, for periodic tasks that never block
 * @param bootstrap supplies operators' bootstrap requests while the store opens
 */
public record StoreHost(
        Troubles troubles,
        StoreObserver observer,
        Consumer<StoreFault> onFault,
        Executor afterBurst,
        ScheduledExecutorService timer,
        BootstrapGate bootstrap) {}
