package io.tidemark.broker.simulation;

import java.util.List;

/** The end of every random script: heals all faults, fails once more, and requires protection without any exemption. */
final class Finale {
    /** Long enough to reconnect, to wait for a claim, to publish, and for two copies. */
    private static final int RECOVERY_MILLIS_MAX = 40_000;

    private final Simulation simulation;
    private final World world;
    private final Protection protection;

    Finale(Simulation simulation) {
        this.simulation = simulation;
        this.world = simulation.world;
        this.protection = world.oracle.protection;
    }

    /** @param failure its bits select a crash or a power cut, a restart or a promotion, and the slave */
    void play(int failure) {
        world.oracle.inFinale = true;
        heal();
        play(Event.Kind.PRODUCE.with(1));
        consumeAll();
        recover();
        if (!world.oracle.resets.isEmpty() || world.setup.strict()) {
            // These consumers follow the resets that were still on their way, or ask again after a rejection.
            consumeAll();
            recover();
        }

        // A slave without copies stays in doubt about a row until that has moved beyond the slave's own offsets.
        Store store = world.masterHost.store;
        for (Position position : Position.ALL) {
            for (long left = Math.max(
                            0,
                            world.oracle.highestOffset(position)
                                    - store.queue(position).size());
                    left >= 0;
                    left--) {
                world.append(store, position.topic(), position.queueId());
            }
        }
        play(Event.Kind.PRODUCE_DELAYED.with(2), Event.Kind.PASS.with(12));
        consumeAll();
        play(Event.Kind.PASS.with(world.setup.transientPool() ? 28 : 4));

        world.oracle.pledges.requireProtected();
        play(((failure & 1) == 0 ? Event.Kind.CRASH : Event.Kind.POWER_CUT).with(0));
        boolean needsElection = (failure & 1) != 0 && world.setup.electsSlaves();
        if (needsElection || ((failure & 2) != 0 && !world.slaveHosts.isEmpty())) {
            // Without a controller, an operator first has to restart the slave.
            play(Event.Kind.PASS.with(world.setup.replication() == Setup.Replication.CONTROLLER ? 0 : 10));
            play(Event.Kind.PROMOTE.with(world.setup.replication() == Setup.Replication.ACTING ? 0 : failure / 4));
        }
        play(Event.Kind.START.with(0));
        world.oracle.healed = true;
        consumeAll();
        play(Event.Kind.PASS.with(12));
    }

    /** Does what an operator would, and restarts only the brokers that need it. A wrong store stays, as if the right one were lost. */
    private void heal() {
        play(Event.Kind.TIDEMARK_UP.with(0), Event.Kind.RESUME.with(0), Event.Kind.REJOIN.with(0));
        world.stop(world.otherHost);
        world.completeRestartOfEpochs();
        boolean upgrades = world.tidemark.nodes == Setup.Nodes.WITHOUT_LINEAGES;
        if (upgrades) {
            world.tidemark.upgrade();
        }
        if (upgrades || protection.clashes()) {
            play(Event.Kind.FORGET_BROKER.with(0));
        }
        for (Host host : world.replicaSet()) {
            if (upgrades || host.jar != Host.Jar.CURRENT) {
                world.stop(host);
            }
            host.jar = Host.Jar.CURRENT;
            host.link = Host.Link.UP;
            world.start(host);
        }
    }

    private void recover() {
        int waitedMillis = 0;
        do {
            world.pass(500);
            waitedMillis += 500;
        } while (waitedMillis < RECOVERY_MILLIS_MAX + (world.hasRestartedEpochs ? Claims.DEPOSED_MILLIS : 0)
                && !isSettled());
    }

    /** Whether every running broker is in step with Tidemark, and has saved a table of the current era, with all resets. */
    private boolean isSettled() {
        return protection.isPublished() && world.brokers().stream().allMatch(this::isSettled);
    }

    private boolean isSettled(SimulatedBroker broker) {
        Duty duty = broker.duty;
        boolean inStep = broker.isSlave()
                ? world.setup.copies() || duty.followedMillis == world.millis
                : duty.inStepMillis == world.millis && duty.unsent.isEmpty();
        Tables file = broker.store.file;
        if (!inStep
                || !protection.isInContact(broker)
                || broker.tables.ancestry.era != protection.era
                || file == null
                || ((world.setup.copies() || !broker.isSlave())
                        && (file.ancestry.mergedAt
                                        < Position.ALL.stream()
                                                .mapToInt(protection.doubts::contestedAt)
                                                .max()
                                                .orElse(0)
                                || file.ancestry.adopted))
                || file.ancestry.era != protection.era
                || (!broker.isSlave() && file.ancestry.mergedAt < duty.id)
                || file.ancestry.relatedAt < protection.doubts.declinedAt) {
            return false;
        }
        if (world.setup.copies()
                && Position.ALL.stream().anyMatch(position -> protection.doubts.of(broker, position) != null)) {
            return false;
        }
        return (broker.isSlave() && !world.setup.copies())
                || protection.stored.entrySet().stream()
                        .allMatch(move -> file.twin(move.getKey())
                                .resets()
                                .equals(move.getValue().resets()));
    }

    private void consumeAll() {
        for (int group = 0; group < Position.GROUPS.size(); group++) {
            play(new Event(Event.Kind.CONSUME, Event.Target.MASTER, group, 0));
        }
    }

    private void play(Event... events) {
        simulation.play(List.of(events));
    }
}
