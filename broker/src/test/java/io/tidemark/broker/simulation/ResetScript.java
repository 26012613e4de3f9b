package io.tidemark.broker.simulation;

import io.tidemark.broker.simulation.ResetSimulation.Action;
import io.tidemark.broker.simulation.ResetSimulation.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/** The setup and the steps of one {@link ResetSimulation}. Its text is like {@code NONE V4_9 PUSH 0: START_CONSUMER 0, PASS 50, RESET 25}. */
record ResetScript(ResetSetup setup, List<Step> steps) {
    private static final int STEPS = 24;

    private static final List<Action> ACTIONS = List.of(
            Action.RESET,
            Action.RESET,
            Action.RESET,
            Action.RESET_BY_TOOL,
            Action.PRODUCE,
            Action.START_CONSUMER,
            Action.START_CONSUMER,
            Action.SWITCH,
            Action.STOP_CONSUMER,
            Action.KILL_CONSUMER,
            Action.RECONNECT,
            Action.BLOCK,
            Action.SLOW_DOWN,
            Action.UNBLOCK,
            Action.PREFER_SLAVE,
            Action.QUERY,
            Action.STOP_BROKER,
            Action.KILL_BROKER,
            Action.START_BROKER,
            Action.TIDEMARK_UP);

    static ResetScript of(long seed, ResetSetup.Bug bug) {
        SplittableRandom random = new SplittableRandom(seed);
        ResetSetup.Release release = pick(List.of(ResetSetup.Release.values()), random);
        RunningConsumer.Kind kind = pick(List.of(RunningConsumer.Kind.values()), random);
        ResetSetup setup = new ResetSetup(
                pick(List.of(Setup.Replication.NONE, Setup.Replication.MANUAL, Setup.Replication.CONTROLLER), random),
                release,
                kind.pops() && release == ResetSetup.Release.V4_9 ? RunningConsumer.Kind.PUSH : kind,
                release == ResetSetup.Release.SERVER_SIDE || random.nextInt(4) != 0 ? 0 : 7,
                bug);
        List<Step> steps = new ArrayList<>();
        for (int consumers = random.nextInt(3); consumers > 0; consumers--) {
            add(steps, Action.START_CONSUMER, random);
        }
        if (random.nextInt(4) == 0) {
            // A stuck consumer with a full cache sends no more pulls, so a reset waits for long.
            steps.addAll(List.of(new Step(Action.BLOCK, 0), new Step(Action.BLOCK, 1), new Step(Action.PRODUCE, 30)));
            if (seed % 2 != 0) {
                steps.add(new Step(Action.PASS, 50));
                add(steps, Action.RESET_BY_TOOL, random);
                add(steps, pick(List.of(Action.STOP_BROKER, Action.KILL_BROKER), random), random);
                addRecovery(steps, random);
            }
        }
        while (steps.size() < STEPS) {
            Action action = pick(ACTIONS, random);
            add(steps, action, random);
            if (action == Action.STOP_BROKER || action == Action.KILL_BROKER) {
                addRecovery(steps, random);
            }
        }
        return new ResetScript(setup, steps);
    }

    /** Sometimes the load is late, and sometimes the slave serves for a while. */
    private static void addRecovery(List<Step> steps, SplittableRandom random) {
        if (random.nextInt(4) == 0) {
            return;
        }
        boolean isLate = random.nextInt(3) == 0;
        if (isLate) {
            steps.add(new Step(Action.TIDEMARK_DOWN, 0));
        }
        if (random.nextBoolean()) {
            steps.add(new Step(Action.PROMOTE, 0));
        }
        add(steps, Action.START_BROKER, random);
        if (isLate) {
            add(steps, Action.TIDEMARK_UP, random);
        }
    }

    private static void add(List<Step> steps, Action action, SplittableRandom random) {
        boolean isReset = action == Action.RESET || action == Action.RESET_BY_TOOL;
        steps.add(new Step(
                action,
                isReset
                        ? 5 * random.nextInt(21)
                        : action == Action.PRODUCE ? 1 + random.nextInt(20) : random.nextInt(10)));
        if (random.nextInt(5) != 0) {
            steps.add(new Step(Action.PASS, 1 + random.nextInt(pick(List.of(10, 10, 70, 70, 250, 250, 700), random))));
        }
    }

    private static <T> T pick(List<T> choices, SplittableRandom random) {
        return choices.get(random.nextInt(choices.size()));
    }

    static ResetScript parse(String text) {
        String[] parts = text.split(":", -1);
        String[] words = parts[0].trim().split(" ", -1);
        ResetSetup setup = new ResetSetup(
                Setup.Replication.valueOf(words[0]),
                ResetSetup.Release.valueOf(words[1]),
                RunningConsumer.Kind.valueOf(words[2]),
                Integer.parseInt(words[3]),
                ResetSetup.Bug.NONE);
        return new ResetScript(
                setup,
                Arrays.stream(parts[1].split(",", -1))
                        .map(step -> step.trim().split(" ", -1))
                        .map(step ->
                                new Step(Action.valueOf(step[0]), step.length == 1 ? 0 : Integer.parseInt(step[1])))
                        .toList());
    }

    ResetScript with(ResetSetup.Bug bug) {
        return new ResetScript(setup.with(bug), steps);
    }

    Optional<Violation> violation(ResetSimulation simulation) {
        try {
            simulation.play(steps);
            return Optional.empty();
        } catch (Violation e) {
            return Optional.of(e);
        }
    }

    Optional<Violation.Kind> failure() {
        return violation(new ResetSimulation(setup, null)).map(violation -> violation.kind);
    }

    /** Returns a part of the script that fails in the same way, and from which no single step can be removed. */
    ResetScript minimal() {
        Optional<Violation.Kind> failure = failure();
        ResetScript least = this;
        for (int at = steps.size() - 1; at >= 0; at--) {
            List<Step> fewer = new ArrayList<>(least.steps);
            fewer.remove(at);
            ResetScript smaller = new ResetScript(setup, fewer);
            least = smaller.failure().equals(failure) ? smaller : least;
        }
        return least.equals(this) ? this : least.minimal();
    }

    /** Returns the script, its steps with the plug-in's log, and the violation. */
    String describe() {
        List<String> trace = new ArrayList<>(List.of(toString()));
        violation(new ResetSimulation(setup, trace)).map(Violation::getMessage).ifPresent(trace::add);
        return String.join("\n", trace);
    }

    @Override
    public String toString() {
        return "%s %s %s %d: %s"
                .formatted(
                        setup.replication(),
                        setup.release(),
                        setup.kind(),
                        setup.otherPauses(),
                        steps.stream().map(Step::toString).collect(Collectors.joining(", ")));
    }
}
