package io.tidemark.broker.simulation;

import io.tidemark.broker.simulation.ConsumerRequests.Pulled;
import io.tidemark.broker.sync.FakeConsumers;
import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.sync.port.Sender;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A model of a consumer that keeps running, with the default intervals of RocketMQ's Java client. It keeps its offsets in memory, and
 * outlives its broker. The scenarios of the set {@code resets} check the same behaviour with the real clients.
 */
final class RunningConsumer implements SimulatedConsumers.Peer {
    static final int COMMIT_MILLIS = 5_000;
    private static final int PAUSE_MILLIS = 10_000;
    private static final int REBALANCE_MILLIS = 20_000;
    private static final int LONG_POLL_MILLIS = 15_000;
    private static final int RETRY_MILLIS = 3_000;
    private static final int SLOW_MILLIS = 2_000;
    private static final int CACHE_MAX = 24;

    enum Kind {
        /** A blocked listener holds only the old messages of a queue, so a reset frees it. */
        PUSH,
        /** A blocked listener also keeps the messages after a reset waiting. */
        ORDERLY,
        /** A redirected pull moves only the next pull. Commits follow the application on two timers. Ignores request 220. */
        LITE_PULL,
        POP,
        /** A POP consumer behind a proxy in local mode, which calls the broker without a request. */
        LOCAL_POP,
        /** A lite pull job that assigns its queues, and seeks to an offset of its own. */
        SEEKING,
        /** The same job without a pause between the two calls, so that it first pulls once from its group's offset. */
        LATE_SEEKING,
        /** A push consumer that acts on neither a redirected pull nor request 220. */
        IGNORING;

        boolean dissents() {
            return assigns() || this == IGNORING;
        }

        boolean isLite() {
            return this == LITE_PULL || assigns();
        }

        boolean assigns() {
            return this == SEEKING || this == LATE_SEEKING;
        }

        boolean pops() {
            return this == POP || this == LOCAL_POP;
        }
    }

    /** An offset, with the id of the last reset that it descends from. */
    record Offset(long value, int reset) {}

    /** A queue that the consumer has. */
    static final class Queue {
        final Position position;
        final Deque<Offset> cache = new ArrayDeque<>();

        /** The cache as the Java client indexes it. A message that was fetched twice is in it once. */
        final TreeMap<Long, Offset> unfinished = new TreeMap<>();

        /** The offset after the message that was last added to that index. */
        @Nullable
        Offset indexEnd;

        /** The next pull; null until the query's response. */
        @Nullable
        Offset next;

        /** The offset after the last message that the application has finished. */
        @Nullable
        Offset consumed;

        /** What the next commit sends. */
        @Nullable
        Offset memory;

        /** Where the consumer was last seen to read from a reset's target, and where to be before one. */
        ResetOracle.@Nullable Sighting reading;

        ResetOracle.@Nullable Sighting before;

        /** Whether a seek is due after the next pull, or has just been made. */
        boolean willSeek;

        boolean hasSought;
        boolean isAsking;
        boolean isStuck;

        /** Whether the queue gets no more pulls, and waits to be given up. */
        boolean isDropped;

        long dueMillis;
        long pollEndMillis = -1;

        /** Where a client of 4.9 moves at {@link #dueMillis}. */
        long movedTo = -1;

        Queue(Position position) {
            this.position = position;
        }
    }

    final Kind kind;
    final Map<Integer, Queue> queues = new TreeMap<>();

    /** Whether the application has stopped taking messages. */
    boolean isBlocked;

    /** Whether it needs 2 s for a message, and so fills its cache. */
    boolean isSlow;

    /** Whether it pulls from a slave while it has a backlog there, as with {@code slaveReadEnable}. */
    boolean prefersSlave;

    /** How long the consumer needs to send a heartbeat to a new broker. */
    int heartbeatMillis;

    private final ResetSimulation site;
    private final ResetOracle oracle;
    private final String id;
    private final long startMillis;
    private final int seekPercent;

    /** A request 220. One without offsets is for another topic. */
    private record Request(SimulatedBroker sender, Map<Integer, Long> offsets, boolean isSecond) {}

    /** The requests that wait for their pause. */
    private final Deque<Request> requests = new ArrayDeque<>();

    /** The queues whose last response has suggested the slave. That outlasts a rebalance. */
    private final Set<Position> sentToSlave = new HashSet<>();

    private @Nullable ConsumerRequests broker;
    private FakeConsumers.Link link;
    private FakeConsumers.@Nullable Link soughtOn;
    private long connectedMillis;
    private boolean isRegistered;
    private List<Client> knownGroup = List.of();
    private boolean mustRebalance;
    private long resumeMillis = -1;

    RunningConsumer(ResetSimulation site, Kind kind, int seekPercent) {
        this.site = site;
        this.oracle = site.oracle;
        this.kind = kind;
        this.seekPercent = seekPercent;
        this.id = "consumer-" + site.world.newId();
        this.startMillis = now();
        this.link = new FakeConsumers.Link(id, false);
    }

    private long now() {
        return site.world.millis;
    }

    private Client client() {
        ResetSetup.Bug bug = site.setup.bug();
        Client.Style style = kind.assigns() && bug != ResetSetup.Bug.SEEK_UNSEEN
                ? Client.Style.ASSIGNING
                : kind.isLite() ? Client.Style.PULL : Client.Style.PUSH;
        boolean isJava = kind != Kind.IGNORING && bug != ResetSetup.Bug.PAUSES_UNKNOWN;
        return new Client(
                link,
                isRegistered ? id : null,
                isRegistered ? style : Client.Style.UNKNOWN,
                isJava ? Client.Language.JAVA : Client.Language.OTHER);
    }

    /** Runs the client's timers and the application for one slice of time. */
    void run() {
        connect(site.route());
        long age = now() - startMillis;
        if (broker != null && !isRegistered && now() - connectedMillis >= heartbeatMillis) {
            isRegistered = true;
            broker.broker().consumers.registered.add(client());
        }
        boolean mayPull = handleRequests();
        if (kind.pops()) {
            pop();
            return;
        }
        if (broker != null && mayPull) {
            List<Client> group = List.copyOf(broker.broker().consumers.registered);
            if (mustRebalance || age % REBALANCE_MILLIS == 0 || (isRegistered && !group.equals(knownGroup))) {
                rebalance(group);
            }
        }
        for (Queue queue : List.copyOf(queues.values())) {
            consume(queue, age);
            if (broker != null) {
                fetch(broker, queue, mayPull);
            }
            if (age % COMMIT_MILLIS == 0 && queues.containsValue(queue)) {
                commit(queue);
            }
        }
    }

    private void connect(@Nullable SimulatedBroker next) {
        if (Objects.equals(next, broker == null ? null : broker.broker())) {
            return;
        }
        disconnect();
        broker = next == null ? null : new ConsumerRequests(next);
        link = new FakeConsumers.Link(id, false);
        connectedMillis = now();
        if (next != null) {
            next.consumers.peers.put(link, this);
        }
        for (Queue queue : queues.values()) {
            queue.isAsking = false;
            queue.pollEndMillis = -1;
            queue.dueMillis = Math.max(queue.dueMillis, now() + RETRY_MILLIS);
        }
    }

    void reconnect(int nextHeartbeatMillis) {
        heartbeatMillis = nextHeartbeatMillis;
        connect(null);
    }

    private void disconnect() {
        link.isOpen = false;
        isRegistered = false;
        if (broker != null) {
            broker.broker().consumers.registered.removeIf(client -> client.link.equals(link));
            broker.broker().consumers.peers.remove(link);
        }
    }

    void stop(boolean isClean) {
        if (isClean) {
            queues.values().forEach(this::commit);
        }
        queues.values().forEach(oracle::left);
        queues.clear();
        disconnect();
    }

    /** A consumer that is missing from a list that has others gives up its queues. */
    private void rebalance(List<Client> group) {
        mustRebalance = group.isEmpty() && mustRebalance;
        knownGroup = group;
        List<String> ids = group.stream().map(client -> "" + client.id).sorted().toList();
        for (Position position : Position.ofGroup(ResetSimulation.GROUP)) {
            Queue queue = queues.get(position.queueId());
            boolean isOwn = kind.assigns()
                    || (ids.isEmpty()
                            ? queue != null
                            : ids.get(position.queueId() % ids.size()).equals(id));
            if (isOwn && queue == null) {
                queues.put(position.queueId(), new Queue(position));
            } else if (!isOwn && queue != null) {
                giveUp(queue);
            }
        }
    }

    private void giveUp(Queue queue) {
        commit(queue);
        oracle.left(queue);
        queues.remove(queue.position.queueId());
    }

    @Override
    public void receiveReset(Map<Integer, Long> offsets) {
        if (kind == Kind.PUSH || kind == Kind.ORDERLY) {
            SimulatedBroker sender = Objects.requireNonNull(broker).broker();
            boolean isSecond = !requests.isEmpty();
            if (!isSecond) {
                requests.addAll(Collections.nCopies(site.setup.otherPauses(), new Request(sender, Map.of(), false)));
            }
            requests.add(new Request(sender, Map.copyOf(offsets), isSecond));
        }
    }

    /** Handles one request 220 after another. Returns false during their pauses, and true for a moment between two. */
    private boolean handleRequests() {
        Request request = requests.peek();
        if (request == null) {
            return true;
        }
        List<Queue> named = queues.values().stream()
                .filter(queue -> request.offsets.containsKey(queue.position.queueId()))
                .toList();
        if (resumeMillis < 0) {
            resumeMillis = now() + PAUSE_MILLIS;
            named.forEach(RunningConsumer::drop);
        } else if (now() >= resumeMillis) {
            named.forEach(queue -> restart(
                    request.sender, queue, Objects.requireNonNull(request.offsets.get(queue.position.queueId()))));
            requests.remove();
            resumeMillis = -1;
            mustRebalance = true;
            return true;
        }
        return false;
    }

    private static void drop(Queue queue) {
        queue.isDropped = true;
        queue.cache.clear();
        queue.unfinished.clear();
    }

    private void restart(SimulatedBroker sender, Queue queue, long offset) {
        queue.isDropped = true;
        queue.memory = oracle.told(sender, queue.position, offset);
        giveUp(queue);
    }

    private void consume(Queue queue, long age) {
        boolean isBusy = queue.isStuck || (isBlocked && kind != Kind.PUSH) || (isSlow && age % SLOW_MILLIS != 0);
        Offset message = isBusy ? null : queue.cache.poll();
        if (message != null && !queue.unfinished.isEmpty()) {
            queue.unfinished.remove(message.value);
            queue.consumed = queue.unfinished.isEmpty()
                    ? queue.indexEnd
                    : queue.unfinished.firstEntry().getValue();
        }
        boolean commitsNow = kind.isLite() ? !isBlocked && age % COMMIT_MILLIS == World.SLICE_MILLIS : message != null;
        if (commitsNow && queue.consumed != null) {
            queue.memory = queue.consumed;
        }
    }

    private void fetch(ConsumerRequests from, Queue queue, boolean mayPull) {
        Offset next = queue.next;
        if (queue.movedTo >= 0 && now() >= queue.dueMillis) {
            restart(from.broker(), queue, queue.movedTo);
        } else if (next != null && queue.pollEndMillis >= 0) {
            if (now() >= queue.pollEndMillis || from.end(queue.position) > next.value) {
                queue.pollEndMillis = -1;
                receive(from, queue, next, from.read(queue.position, next.value));
            }
        } else if (next == null && !queue.isAsking) {
            ask(from, queue);
        } else if (next != null
                && mayPull
                && site.servesPulls(from.broker())
                && !queue.isDropped
                && now() >= queue.dueMillis
                && queue.cache.size() < CACHE_MAX) {
            pull(from, queue, next);
        }
    }

    private void ask(ConsumerRequests from, Queue queue) {
        queue.isAsking = true;
        if (kind == Kind.SEEKING) {
            seek(from, queue);
            return;
        }
        queue.willSeek = kind == Kind.LATE_SEEKING;
        from.query(client(), queue.position, offset -> {
            if (from.equals(broker) && queue.equals(queues.get(queue.position.queueId()))) {
                queue.next = oracle.starts(from.broker(), queue.position, offset);
                queue.memory = queue.next;
            }
        });
    }

    private void seek(ConsumerRequests from, Queue queue) {
        queue.cache.clear();
        queue.unfinished.clear();
        queue.pollEndMillis = -1;
        queue.willSeek = false;
        queue.hasSought = true;
        queue.next = new Offset(from.end(queue.position) * (long) seekPercent / 100, 0);
        queue.consumed = kind == Kind.LATE_SEEKING ? queue.next : null;
        soughtOn = link;
    }

    private void pull(ConsumerRequests master, Queue queue, Offset next) {
        ConsumerRequests from =
                site.pullsFrom(master, sentToSlave.contains(queue.position), queue.position, next.value);
        boolean wasLookedUp = link.equals(soughtOn) && site.setup.bug() != ResetSetup.Bug.SEEK_UNSEEN;
        Sender.Pull form = !kind.isLite()
                ? Sender.Pull.PLAIN
                : wasLookedUp && queue.hasSought ? Sender.Pull.SEEK : Sender.Pull.LITE;
        Sender sender = Sender.ofPull(client(), form, wasLookedUp);
        long stored = master.stored(queue.position);
        Offset commit = kind.isLite() || from.broker().isSlave() ? null : queue.memory;
        Pulled pulled = from.pull(
                sender,
                kind.isLite() || !from.equals(master),
                queue.position,
                next.value,
                commit == null ? ConsumerRequests.NO_COMMIT : commit.value);
        if (pulled.status() == Pulled.Status.FOUND || pulled.status() == Pulled.Status.EMPTY) {
            queue.next = oracle.served(from.broker(), this, queue, next, stored);
        } else if (pulled.status() == Pulled.Status.REJECTED) {
            oracle.continues(queue.position, next);
        }
        queue.hasSought = false;
        sentToSlave.remove(queue.position);
        if (prefersSlave && pulled.status() == Pulled.Status.FOUND) {
            sentToSlave.add(queue.position);
        }
        if (commit != null && pulled.status() != Pulled.Status.REJECTED) {
            oracle.committed(from, this, queue, commit);
        }
        if (pulled.status() == Pulled.Status.EMPTY) {
            queue.pollEndMillis = now() + LONG_POLL_MILLIS;
        } else {
            receive(from, queue, Objects.requireNonNull(queue.next), pulled);
        }
        if (queue.willSeek) {
            seek(master, queue);
        }
    }

    private void receive(ConsumerRequests from, Queue queue, Offset next, Pulled pulled) {
        switch (pulled.status()) {
            case FOUND -> {
                for (long offset = next.value; offset < pulled.next() && !queue.isDropped; offset++) {
                    queue.cache.add(new Offset(offset, next.reset));
                    if (queue.unfinished.put(offset, new Offset(offset, next.reset)) == null) {
                        queue.indexEnd = new Offset(offset + 1, next.reset);
                    }
                }
                queue.next = new Offset(pulled.next(), next.reset);
            }
            case EMPTY -> queue.memory = kind.isLite() || !queue.cache.isEmpty() ? queue.memory : next;
            case REJECTED -> queue.dueMillis = now() + RETRY_MILLIS;
            case MOVED -> move(from, queue, pulled.next());
        }
    }

    private void move(ConsumerRequests from, Queue queue, long offset) {
        if (kind.isLite()) {
            queue.next = oracle.redirected(from.broker(), this, queue.position, offset);
        } else if (kind != Kind.IGNORING && site.setup.release() == ResetSetup.Release.V4_9) {
            drop(queue);
            queue.movedTo = offset;
            queue.dueMillis = now() + PAUSE_MILLIS;
        } else if (kind != Kind.IGNORING) {
            restart(from.broker(), queue, offset);
            mustRebalance = true;
        }
    }

    @Override
    public void endLongPoll(int queueId) {
        Queue queue = queues.get(queueId);
        if (queue != null && queue.pollEndMillis >= 0) {
            queue.pollEndMillis = now();
        }
    }

    private void commit(Queue queue) {
        if (broker != null && queue.memory != null) {
            boolean isOneway = !kind.isLite() || !isRegistered || site.setup.bug() != ResetSetup.Bug.OLD_COMMIT_COUNTS;
            if (queue.isDropped && hasRequests() && requests.element().isSecond) {
                oracle.toldAgain(queue.position);
            }
            broker.commit(client(), queue.position, queue.memory.value, isOneway);
            oracle.committed(broker, this, queue, queue.memory);
        }
    }

    private void pop() {
        ConsumerRequests from = broker;
        if (from != null && from.broker().isMaster() && !isBlocked && (kind == Kind.POP || from.hasLoaded())) {
            for (Position position : Position.ofGroup(ResetSimulation.GROUP)) {
                from.pop(
                        position,
                        kind == Kind.LOCAL_POP,
                        offset -> oracle.popped(from, position, offset, kind == Kind.LOCAL_POP));
            }
        }
    }

    boolean hasRequests() {
        return !requests.isEmpty();
    }

    boolean isRegistered() {
        return isRegistered;
    }

    FakeConsumers.Link link() {
        return link;
    }

    @Override
    public String toString() {
        return id;
    }
}
