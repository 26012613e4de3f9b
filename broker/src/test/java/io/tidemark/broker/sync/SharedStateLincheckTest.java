package io.tidemark.broker.sync;

import static org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt.forClasses;

import io.tidemark.broker.sync.decision.StoredState;
import io.tidemark.broker.sync.lineage.Checkpoint;
import io.tidemark.broker.sync.lineage.Stamps;
import io.tidemark.broker.sync.lineage.TableMark;
import io.tidemark.broker.sync.lineage.TableState;
import io.tidemark.broker.sync.port.Environment;
import io.tidemark.broker.sync.port.Mode;
import io.tidemark.broker.sync.term.Context;
import io.tidemark.broker.sync.term.ServedOffsets;
import io.tidemark.broker.sync.term.Standby;
import io.tidemark.broker.wire.Tidemark;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jetbrains.lincheck.datastructures.BooleanGen;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.jetbrains.lincheck.datastructures.Validate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Explores the interleavings of the classes that the broker's threads share with the plug-in's. The simulator has only one thread. */
@Tag("slow")
class SharedStateLincheckTest {

    private static final String ROW = "orders@billing";

    @ParameterizedTest
    @ValueSource(
            classes = {GateOperations.class, MarkOperations.class, ServedOperations.class, StandbyOperations.class})
    void eachInterleavingEqualsSomeSequence(Class<?> operations) {
        new ModelCheckingOptions()
                .threads(2)
                .actorsBefore(2)
                .actorsPerThread(3)
                .actorsAfter(2)
                .iterations(20)
                .invocationsPerIteration(50)
                // The loops over the stamps have 32 rounds.
                .loopBound(1_000)
                // These have no shared state, except for a row that is never changed in place.
                .addGuarantee(forClasses(
                                Stamps.class.getName(),
                                TableState.class.getName(),
                                "io.tidemark.broker.sync.lineage.MarkRow")
                        .allMethods()
                        .ignore())
                .check(operations);
    }

    /** The gate responds outside its lock, so only the final state is checked. */
    public static final class GateOperations {
        private final Gate gate = new Gate(1_000, Gate.Mode.DELAY);
        private final AtomicInteger unanswered = new AtomicInteger();
        private final AtomicReference<Runnable> lookUp = new AtomicReference<>(() -> {});
        private final DelayedRequest request = new DelayedRequest() {
            @Override
            public void serve() {
                unanswered.decrementAndGet();
            }

            @Override
            public void reject() {
                unanswered.decrementAndGet();
            }
        };

        @Operation
        public void query() {
            unanswered.incrementAndGet();
            if (!gate.delayUnlessOpen(request, 0)) {
                request.serve();
            }
        }

        @Operation
        public void queryAtSlave() {
            unanswered.incrementAndGet();
            gate.delayFor(done -> lookUp.getAndSet(done) != null, request::serve, request, 0);
        }

        @Operation
        public void finishLookUp() {
            Objects.requireNonNull(lookUp.get()).run();
        }

        @Operation
        public void update(@Param(gen = BooleanGen.class) boolean opens) {
            gate.update(opens ? Gate.Mode.OPEN : Gate.Mode.CLOSED, 0);
        }

        @Validate
        public void eachRequestGetsOneResponse() {
            gate.update(Gate.Mode.DELAY, 1_000);
            if (unanswered.get() != 0) {
                throw new IllegalStateException("unanswered=" + unanswered.get());
            }
        }
    }

    /** A broker whose clocks stand still, so that a sequence always gives the same results. */
    abstract static class Operations implements Environment {
        final FakeBroker broker = new FakeBroker();
        final Context context =
                new Context(broker, new FakeTidemark()::connect, 2_000, Mode.FULL, this, new RecordedLog());

        @Override
        public long nanos() {
            return 0;
        }

        @Override
        public long wallMillis() {
            return 0;
        }

        @Override
        public long random() {
            return -1;
        }

        @Override
        public void pause(long millis) {}

        @Override
        public Watch watch(Tidemark connection, long since) {
            throw new AssertionError("no operation attaches to Tidemark");
        }
    }

    /** RocketMQ copies and reads the row without the mark's lock. */
    public static final class MarkOperations extends Operations {
        private final TableMark mark = context.store.mark;

        public MarkOperations() {
            mark.branchMerged(1, 0, 1, 0, Stamps.NONE);
        }

        @Operation
        public void advance() {
            mark.advance();
        }

        @Operation
        public void reset() {
            mark.renewAndAdvance(bucket -> bucket == 0);
        }

        @Operation
        public void stop() {
            mark.advanceLocally();
        }

        @Operation
        public void copy(@Param(gen = BooleanGen.class) boolean ofStoppedMaster) {
            broker.table.put(
                    TableMark.ROW, Map.of(0, 50L, 2, 2L, 3, 50L, 4, 2L, 5, ofStoppedMaster ? TableState.STOPPED : 0));
        }

        @Operation
        public void inheritTrust() {
            mark.inheritTrust(1);
        }

        @Operation
        public void acceptRow() {
            mark.acceptRow();
        }

        @Operation
        public boolean isReplaced() {
            return mark.isReplaced();
        }

        @Operation
        public long sendable() {
            return mark.sendable();
        }

        @Operation
        public String save() {
            TableState state = mark.read();
            return state.version.branch + ":" + state.version.mark + " " + state.store + " "
                    + state.has(TableState.STOPPED);
        }
    }

    /** A commit goes to the broker's table without the lock of the served offsets. */
    public static final class ServedOperations extends Operations {
        private final ServedOffsets served = new ServedOffsets(context.store);

        public ServedOperations() {
            broker.commit(ROW, 0, 100);
        }

        @Operation
        public void lower() {
            served.put(ROW, 0, 100L, 80);
        }

        @Operation
        public @Nullable Long query() {
            return served.get(ROW, 0);
        }

        @Operation
        public void commit() {
            broker.commit(ROW, 0, 90);
        }

        @Operation
        public void remove() {
            served.remove(ROW, 0);
        }

        @Operation
        public void prune() {
            served.prune();
        }

        @Operation
        public void pop() {
            served.commit(ROW);
        }

        @Operation
        public long own() {
            return broker.offset(ROW, 0);
        }
    }

    /** The log grows without the standby's lock. */
    public static final class StandbyOperations extends Operations {
        private final Standby standby = new Standby(context.store, this, null);
        private final StoredState proven = state(900);
        private final StoredState ahead = state(2_000);

        private static StoredState state(long position) {
            String lineage = RulesFixture.lineage(2, position, 7, new Checkpoint(position, 1))
                    .format();
            return new StoredState(
                    RulesFixture.claim(1, position, lineage),
                    position,
                    Map.of(ROW, RulesFixture.row(ROW, position, false)));
        }

        @Operation
        public void receive(@Param(gen = BooleanGen.class) boolean isAheadOfLog) {
            standby.receive(isAheadOfLog ? ahead : proven, false);
        }

        @Operation
        public void replicate() {
            broker.end = 2_000;
        }

        @Operation
        public long revision() {
            StoredState state = standby.state();
            return state == null ? -1 : state.revision;
        }

        @Operation
        public void close() {
            standby.close();
        }

        @Operation
        public void copied() {
            standby.copied();
        }

        @Operation
        public boolean hasFollowed() {
            return standby.hasFollowed();
        }
    }
}
