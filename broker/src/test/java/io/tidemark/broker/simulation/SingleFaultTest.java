package io.tidemark.broker.simulation;

import static io.tidemark.broker.simulation.Event.Kind.CONSUME;
import static io.tidemark.broker.simulation.Event.Kind.CONSUME_AND_AWAIT_COMMIT;
import static io.tidemark.broker.simulation.Event.Kind.CONSUME_AND_COMMIT;
import static io.tidemark.broker.simulation.Event.Kind.CONSUME_AND_FAIL;
import static io.tidemark.broker.simulation.Event.Kind.CRASH;
import static io.tidemark.broker.simulation.Event.Kind.DELETE_GROUP;
import static io.tidemark.broker.simulation.Event.Kind.DELETE_GROUP_IN_TIDEMARK;
import static io.tidemark.broker.simulation.Event.Kind.NEW_ADDRESS;
import static io.tidemark.broker.simulation.Event.Kind.PASS;
import static io.tidemark.broker.simulation.Event.Kind.POWER_CUT;
import static io.tidemark.broker.simulation.Event.Kind.PRODUCE;
import static io.tidemark.broker.simulation.Event.Kind.PRODUCE_DELAYED;
import static io.tidemark.broker.simulation.Event.Kind.PROMOTE;
import static io.tidemark.broker.simulation.Event.Kind.RECREATE_TOPIC;
import static io.tidemark.broker.simulation.Event.Kind.RESET;
import static io.tidemark.broker.simulation.Event.Kind.RESET_IN_TIDEMARK;
import static io.tidemark.broker.simulation.Event.Kind.START;
import static io.tidemark.broker.simulation.Event.Kind.STOP;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Plays scripts in which the master ends once, while one group is read, reset and deleted before, during and after the outage.
 * Few of {@link SimulationTest}'s seeds come so close together, and no {@link Coincidence} excuses them.
 */
class SingleFaultTest {
    private static final int SEED_STEP = 5;

    private static final List<Event.Kind> ROUTINE = List.of(
            PASS,
            PASS,
            PASS,
            PASS,
            PRODUCE,
            PRODUCE,
            CONSUME,
            CONSUME,
            CONSUME_AND_COMMIT,
            CONSUME_AND_FAIL,
            RESET,
            RESET_IN_TIDEMARK,
            RESET_IN_TIDEMARK,
            RESET_IN_TIDEMARK,
            DELETE_GROUP,
            DELETE_GROUP_IN_TIDEMARK,
            CONSUME_AND_AWAIT_COMMIT,
            PRODUCE_DELAYED,
            NEW_ADDRESS,
            RECREATE_TOPIC);

    @Test
    void nothingIsWorseThanStock() {
        assertThat(SeedRun.seeds()
                        .filter(seed -> seed % SEED_STEP == 0)
                        .mapToObj(SingleFaultTest::script)
                        .filter(script -> script.failure()
                                .filter(kind -> !kind.isNoWorseThanStock())
                                .isPresent())
                        .findFirst()
                        .map(script -> script.minimizer().simplify())
                        .map(minimal -> ScriptText.format("minimal script", minimal) + minimal.describe()))
                .isEmpty();
    }

    private static Script script(long seed) {
        SplittableRandom random = new SplittableRandom(~seed);
        int group = random.nextInt(Position.GROUPS.size());
        Event read = new Event(CONSUME, Event.Target.MASTER, group, 2);
        List<Event> events = new ArrayList<>(List.of(PRODUCE.with(5), read, PASS.with(10)));
        events.removeIf(event -> random.nextInt(4) == 0);
        addRoutine(events, group, random);
        events.add(any(List.of(STOP, CRASH, POWER_CUT), random).with(0));
        addRoutine(events, group, random);
        events.add(any(List.of(START, START, PROMOTE), random).with(0));
        addRoutine(events, group, random);
        events.add(START.on(Event.Target.SLAVE));
        addRoutine(events, group, random);
        events.add(read);
        return new Script(Script.of(seed, Setup.Bug.NONE).setup(), events);
    }

    private static void addRoutine(List<Event> events, int group, SplittableRandom random) {
        for (int left = random.nextInt(8); left > 0; left--) {
            Event.Kind kind = any(ROUTINE, random);
            events.add(new Event(kind, Event.Target.MASTER, group, Script.amount(kind, random)));
        }
    }

    private static <T> T any(List<T> choices, SplittableRandom random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
