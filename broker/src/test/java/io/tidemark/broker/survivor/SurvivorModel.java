package io.tidemark.broker.survivor;

import io.tidemark.broker.sync.RecordedLog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Two brokers with one queue, and one consumer that behaves like RocketMQ's clients. A seed decides the order of all their steps. */
final class SurvivorModel {
    private static final GroupQueue POSITION = SurvivorsFixture.POSITION;
    private static final int STEPS = 60;
    private static final int PULL_SIZE = 4;

    /** What a broker that is not master does with pulls. */
    enum Slaves {
        /** It rejects new ones, and the plug-in ends those that wait. */
        REJECT,
        /** It rejects new ones, and serves those that wait, as with an older jar. The master knows that. */
        FINISH_POLLS,
        /** The same, but the master does not know it. This is the defect of release 0.5.0. */
        FINISH_POLLS_UNKNOWN,
        SERVE
    }

    int needlessCorrections;
    int corrections;
    int skipped;
    int pollsAcrossRoles;

    private final SplittableRandom random;
    private final Slaves slaves;
    private final boolean commitsWithPulls;
    private final Set<Integer> processed = new HashSet<>();
    private long nanos;
    private int lastMessage;
    private Replica master = new Replica();
    private Replica slave = new Replica();
    private Client client;
    /** Whether the last failover has lost a message that the consumer has pulled. */
    private boolean hasLostTail;

    private final class Replica {
        final FakeHost host = new FakeHost();
        final Survivors survivors = new Survivors(
                host, new SavedMessages(false, () -> "", (kind, text) -> {}, new RecordedLog()), () -> nanos);
        final List<Integer> log = new ArrayList<>();
        long offset;

        void append(int message) {
            log.add(message);
            host.end++;
        }
    }

    private final class Client {
        final Map<Replica, ClientConnection> connections = new HashMap<>();
        final TreeMap<Long, Integer> cache = new TreeMap<>();
        Replica route = master;
        /** Where a pull waits for messages, and whether that broker was master when it arrived. */
        @Nullable
        Replica polled;

        boolean polledMaster;
        long next;
        long committed;

        ClientConnection to(Replica replica) {
            return connections.computeIfAbsent(replica, first -> new ClientConnection("client", false) {
                @Override
                protected boolean isOpen() {
                    return connections.containsValue(this);
                }

                @Override
                public String clientId(String group) {
                    return "client@1";
                }
            });
        }

        void query() {
            master.survivors.queried(to(master), POSITION);
            next = master.offset;
            committed = next;
        }

        void pull() {
            long commit = commitsWithPulls && route.host.master ? committed : Pull.NO_COMMIT;
            Correction correction = route.survivors.pull(to(route), POSITION, new Pull(next, commit, false));
            if (commit != Pull.NO_COMMIT) {
                route.offset = correction == null ? commit : correction.commit;
            }
            count(correction != null);
            if (correction != null && correction.action != Correction.Action.SERVE) {
                follow(correction);
            } else if ((route.host.master || slaves == Slaves.SERVE) && next <= route.host.end) {
                polled = route;
                polledMaster = route.host.master;
                route.host.longPolls = 1;
                receive(route);
            } else if (route.host.master) {
                follow(new Correction(Correction.Action.RESTART, route.host.end, Pull.NO_COMMIT));
            }
        }

        void follow(Correction correction) {
            next = correction.offset;
            if (correction.action == Correction.Action.RESTART) {
                cache.clear();
                committed = next;
                commit();
                query();
            }
        }

        void receive(Replica from) {
            if (from.host.longPolls == 0 && slaves == Slaves.REJECT) {
                polled = null;
            } else if (next < from.host.end) {
                pollsAcrossRoles += polledMaster == from.host.master ? 0 : 1;
                for (long end = Math.min(next + PULL_SIZE, from.host.end); next < end; next++) {
                    cache.put(next, from.log.get((int) next));
                }
                polled = null;
            }
        }

        /** A push consumer's offset only increases. */
        void process() {
            Map.Entry<Long, Integer> message = cache.pollFirstEntry();
            if (message != null) {
                processed.add(message.getValue());
                committed = Math.max(commitsWithPulls ? committed : 0, message.getKey() + 1);
            }
        }

        void commit() {
            master.offset = master.survivors.commit(to(master), POSITION, committed, false);
            count(master.offset != committed);
        }

        void advance() {
            if (polled == null) {
                pull();
            } else {
                receive(polled);
            }
        }
    }

    SurvivorModel(long seed, Slaves slaves) {
        this.random = new SplittableRandom(seed);
        this.slaves = slaves;
        this.commitsWithPulls = random.nextBoolean();
        master.host.master = true;
        client = new Client();
        client.query();
        for (int term = 0; term < 3; term++) {
            play();
            failOver();
            play();
            settle();
        }
    }

    private void count(boolean isCorrected) {
        corrections += isCorrected ? 1 : 0;
        needlessCorrections += isCorrected && !hasLostTail ? 1 : 0;
    }

    private void play() {
        for (int step = 0; step < STEPS; step++) {
            pass(TimeUnit.MILLISECONDS.toNanos(50));
            switch (random.nextInt(12)) {
                case 0, 1 -> master.append(++lastMessage);
                case 2 -> replicate();
                case 3, 4, 5 -> client.advance();
                case 6, 7, 8 -> client.process();
                case 9 -> client.commit();
                case 10 -> client.route = slaves == Slaves.SERVE && random.nextBoolean() ? slave : master;
                default -> restartNowAndThen();
            }
        }
    }

    private void restartNowAndThen() {
        if (random.nextInt(8) == 0) {
            client.connections.clear();
            client = new Client();
            client.query();
        }
    }

    private void pass(long durationNanos) {
        nanos += durationNanos;
        master.survivors.tick();
        slave.survivors.tick();
    }

    private void replicate() {
        long start = slave.host.end;
        master.log.subList(slave.log.size(), master.log.size()).forEach(slave::append);
        if (slaves == Slaves.FINISH_POLLS || slaves == Slaves.SERVE) {
            master.host.slaves.add(new FakeHost.Slave(start, slave.host.end));
        }
    }

    /** The old master stays up, with its connections and long polls, and cuts its log to the new master's. */
    private void failOver() {
        Replica old = master;
        master = slave;
        slave = old;
        hasLostTail = client.next > master.host.end;
        master.offset = Math.min(old.offset, master.host.end);
        master.host.master = true;
        old.host.master = false;
        old.host.slaves.clear();
        old.host.end = master.host.end;
        old.log.subList(master.log.size(), old.log.size()).clear();
    }

    /** Lets the consumer pass each offset of the previous master, because a survivor is not remembered across terms. */
    private void settle() {
        for (int i = 0; i < STEPS; i++) {
            master.append(++lastMessage);
        }
        client.route = master;
        client.polled = null;
        for (int i = 0; i < 4 * STEPS; i++) {
            client.advance();
            client.process();
            client.commit();
        }
        skipped += (int) master.log.stream().filter(processed::add).count();
        replicate();
        hasLostTail = false;
        pass(SurvivorSearch.LONG_POLL_NANOS);
    }
}
