package io.tidemark.broker.survivor;

import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Explores the interleavings of a new master's first requests, which run on several of the broker's threads. */
@Tag("slow")
class SurvivorsLincheckTest {
    @Test
    void eachInterleavingEqualsSomeSequence() {
        new ModelCheckingOptions()
                .threads(2)
                .actorsBefore(0)
                .actorsPerThread(3)
                .actorsAfter(2)
                .iterations(30)
                .invocationsPerIteration(100)
                .check(Requests.class);
    }

    /** The broker has just become master, and the first of these operations notices that. */
    public static final class Requests extends SurvivorsFixture {
        private final Client survivor = new Client("a", "a@1");
        private final Client successor = new Client("b", "b@1");

        public Requests() {
            super(false);
            host.master = true;
        }

        @Operation
        public String pullAtTheOldOffset() {
            return survivor.push(500, 500);
        }

        @Operation
        public String pullAtTheNewOffset() {
            return survivor.push(400, 500);
        }

        @Operation
        public long commitTheOldOffset() {
            return survivor.commit(500);
        }

        @Operation
        public void startSuccessor() {
            successor.query();
        }

        @Operation
        public String pullAsSuccessor() {
            return successor.push(400, 400);
        }

        @Operation
        public void reset() {
            survivors.reset(POSITION);
        }

        @Operation(nonParallelGroup = "ticks")
        public void tick() {
            survivors.tick();
        }
    }
}
