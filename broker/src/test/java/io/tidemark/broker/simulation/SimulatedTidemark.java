package io.tidemark.broker.simulation;

import io.tidemark.broker.wire.Claim;
import io.tidemark.broker.wire.FeedPage;
import io.tidemark.broker.wire.QueueReport;
import io.tidemark.broker.wire.RejectedException;
import io.tidemark.broker.wire.Rejection;
import io.tidemark.broker.wire.Row;
import io.tidemark.broker.wire.RowPage;
import io.tidemark.broker.wire.Tidemark;
import io.tidemark.broker.wire.Write;
import io.tidemark.core.command.AdvanceBrokerOffsets;
import io.tidemark.core.command.BrokerCommand;
import io.tidemark.core.command.ClaimBroker;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.CommandCodec;
import io.tidemark.core.command.CommandFormatException;
import io.tidemark.core.command.CommitOffsets;
import io.tidemark.core.command.DeleteOffsets;
import io.tidemark.core.command.ForgetBroker;
import io.tidemark.core.command.NoteBroker;
import io.tidemark.core.command.ResetOffsets;
import io.tidemark.core.command.WriteBrokerOffsets;
import io.tidemark.core.offset.BrokerChanges;
import io.tidemark.core.offset.BrokerRows;
import io.tidemark.core.offset.BrokerWrite;
import io.tidemark.core.offset.Claimant;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.Notice;
import io.tidemark.core.offset.OffsetTable;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.offset.RowSelection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Tidemark's real table, commands and log codec, behind a network that can fail. */
final class SimulatedTidemark {
    private static final String BROKER = "broker-a";
    private static final int TIMEOUT_MILLIS = 3_000;

    /** All rows that can exist. Reading them is much faster than a scan of the table. */
    private static final List<String> ROW_KEYS = Position.ALL.stream()
            .map(position -> RowKey.of(BROKER, position.row()))
            .distinct()
            .sorted()
            .toList();

    enum State {
        UP,
        DOWN,
        /** Requests time out, and the writes among them are applied when the state ends. */
        FROZEN
    }

    Setup.Nodes nodes;

    private int level;
    private final boolean losesNotices;
    private final boolean forgetsBranches;
    private final LongSupplier millis;
    private final List<Command> applied = new ArrayList<>();
    private final List<Command> inFlight = new ArrayList<>();
    private OffsetTable table;
    private int restarts;

    private State state = State.UP;
    /** The number of requests that still succeed in a state other than UP. */
    private int requestsLeft;

    private List<Command> backup = List.of();

    /** The text of the latest note that is only for the history. */
    String observation = "";

    SimulatedTidemark(Setup setup, LongSupplier millis) {
        this.forgetsBranches = setup.bug() == Setup.Bug.MARKS_COMPARED_ACROSS_BRANCHES;
        this.losesNotices = setup.bug() == Setup.Bug.NOTICE_LOST;
        this.nodes = setup.nodes();
        this.level = nodes == Setup.Nodes.WITHOUT_LINEAGES ? FormatLevel.HISTORY : FormatLevel.NEWEST;
        this.millis = millis;
        this.table = OffsetTable.empty(level);
    }

    boolean isUp() {
        return state == State.UP;
    }

    /** Whether a write that is sent now may be applied, now or later. */
    boolean mayAccept() {
        return state != State.DOWN || requestsLeft > 0;
    }

    /** Replaces the nodes with an empty cluster of the current release. */
    void upgrade() {
        nodes = Setup.Nodes.CURRENT;
        level = FormatLevel.NEWEST;
        wipe();
    }

    void enter(State next, int afterRequests) {
        inFlight.forEach(this::apply);
        inFlight.clear();
        state = next;
        requestsLeft = afterRequests;
    }

    void backUp() {
        backup = List.copyOf(applied);
    }

    void wipe() {
        restarts++;
        table = OffsetTable.empty(level);
        applied.clear();
        inFlight.clear();
    }

    void restore() {
        wipe();
        backup.forEach(this::apply);
    }

    /** Returns a position's offset, or -1. */
    long offset(Position position) {
        return table.read(view -> view.offset(key(position)));
    }

    long token() {
        var claim = table.read(view -> view.claim(BROKER));
        return claim == null ? 0 : claim.token();
    }

    boolean isHeld(Position position) {
        return table.read(view -> view.held(key(position)));
    }

    /** Returns the kind of the claim's notice, or "". */
    String notice() {
        var claim = table.read(view -> view.claim(BROKER));
        return claim == null || claim.notice() == null ? "" : claim.notice().kind();
    }

    void reset(Position position, long offset) {
        apply(new ResetOffsets(
                new CommitOffsets.Builder().put(key(position), offset).build(millis.getAsLong())));
    }

    void delete(String group) {
        apply(new DeleteOffsets(millis.getAsLong(), new RowSelection(Position.TOPIC, group, BROKER)));
    }

    void forget() {
        apply(new ForgetBroker(millis.getAsLong(), BROKER));
    }

    private static PositionKey key(Position position) {
        return PositionKey.of(BROKER, position.topic(), position.group(), position.queueId());
    }

    private void apply(Command command) {
        try {
            Command decoded = CommandCodec.decode(CommandCodec.encode(command));
            table.apply(revision() + 1, 1, decoded.timeMillis(), decoded::applyTo);
            applied.add(command);
        } catch (CommandFormatException e) {
            throw new AssertionError(e);
        }
    }

    private long revision() {
        return table.summary().index();
    }

    Tidemark connect(SimulatedBroker broker) {
        return new Connection(broker);
    }

    private static BrokerRows encode(List<Row> rows) {
        BrokerRows.Builder encoded = new BrokerRows.Builder(BROKER);
        for (Row row : rows) {
            encoded.row(row.key(), row.replace());
            for (int i = 0; i < row.size(); i++) {
                encoded.put(row.queueId(i), row.offset(i));
            }
        }
        return encoded.build();
    }

    private static List<Row> decode(BrokerRows rows, boolean withReplace) {
        List<Row> decoded = new ArrayList<>();
        for (int row = 0; row < rows.rows(); row++) {
            int start = rows.start(row);
            int size = rows.end(row) - start;
            int[] queueIds = new int[size];
            long[] offsets = new long[size];
            boolean[] held = new boolean[size];
            for (int i = 0; i < size; i++) {
                queueIds[i] = rows.queueId(start + i);
                offsets[i] = rows.offset(start + i);
                held[i] = rows.held(start + i);
            }
            String key = RowKey.topicAtGroup(rows.key(row));
            decoded.add(new Row(key, withReplace && rows.replaces(row), queueIds, offsets, held));
        }
        return decoded;
    }

    private final class Connection implements Tidemark {
        private final SimulatedBroker broker;

        private boolean closed;
        private int restartsSeen = restarts;

        /** The rows at the revision of the last response of the feed, by name. */
        private Map<String, Row> followedRows = Map.of();

        private long followedRevision = FeedPage.NO_REVISION;

        Connection(SimulatedBroker broker) {
            this.broker = broker;
        }

        private void reach(@Nullable Command command) throws IOException {
            if (closed) {
                throw new IOException("closed");
            }
            if (broker.host.cutOff) {
                broker.block(TIMEOUT_MILLIS);
                throw new IOException("timed out");
            }
            if (restartsSeen != restarts) {
                restartsSeen = restarts;
                followedRevision = FeedPage.NO_REVISION;
                throw new IOException("connection reset");
            }
            if (state == State.UP || requestsLeft-- > 0) {
                return;
            }
            if (state == State.FROZEN) {
                broker.block(TIMEOUT_MILLIS);
                Optional.ofNullable(command).ifPresent(inFlight::add);
            }
            throw new IOException("Tidemark is " + state);
        }

        private void propose(BrokerCommand command) throws IOException {
            reach(command);
            if (table.read(command::rejection) != null) {
                throw new RejectedException("FENCED", "fenced");
            }
            apply(command);
        }

        @Override
        public Claim describeClaim() throws IOException {
            reach(null);
            var claim = table.read(view -> view.claim(BROKER));
            if (claim == null) {
                return new Claim(0, 0, 0, 0, 0, 0, 0, 0, 0, "", false, "");
            }
            return new Claim(
                    claim.token(),
                    claim.claimant().epoch(),
                    claim.claimant().session(),
                    claim.sequence(),
                    claim.idleMillis(millis.getAsLong()),
                    claim.progress().mark(),
                    claim.progress().markEpoch(),
                    claim.progress().logPosition(),
                    claim.progress().skipped(),
                    claim.claimant().owner(),
                    claim.claimant().acting(),
                    forgetsBranches ? claim.lineage().replaceFirst("table=\\w+:", "table=0:") : claim.lineage());
        }

        @Override
        public void claim(long previous, long epoch, String owner, long session, boolean acting) throws IOException {
            propose(new ClaimBroker(millis.getAsLong(), BROKER, previous, new Claimant(epoch, owner, session, acting)));
        }

        @Override
        public List<Rejection> write(Write write) throws IOException {
            boolean byAdmin = write.command != null && level >= FormatLevel.LINEAGE;
            propose(new WriteBrokerOffsets(
                    millis.getAsLong(),
                    new BrokerWrite(
                            write.token,
                            write.sequence,
                            write.seen,
                            write.logPosition,
                            write.mark == 0 ? BrokerWrite.NO_MARK : write.mark,
                            write.skipped,
                            encode(write.rows),
                            level < FormatLevel.LINEAGE ? "" : write.lineage),
                    byAdmin ? encode(write.previous) : null));

            return List.of();
        }

        @Override
        public List<Rejection> advance(long token, long sequence, List<Row> rows) throws IOException {
            propose(new AdvanceBrokerOffsets(millis.getAsLong(), token, sequence, encode(rows)));
            return List.of();
        }

        @Override
        public void note(String kind, String text, boolean informational) throws IOException {
            if (level < FormatLevel.LINEAGE) {
                reach(null);
                throw new RejectedException("UNSUPPORTED", "unknown request");
            }
            if (informational) {
                reach(null);
                observation = text;
            } else if (!losesNotices) {
                propose(new NoteBroker(BROKER, new Notice(kind, text, millis.getAsLong())));
                broker.hasSentNotice = true;
            }
        }

        @Override
        public RowPage list(String after) throws IOException {
            reach(null);
            return new RowPage(revision(), readAll(), false, false);
        }

        private List<Row> readAll() {
            List<Row> rows = new ArrayList<>();
            ROW_KEYS.forEach(key -> rows.addAll(read(key)));
            return rows;
        }

        @Override
        public RowPage row(String key) throws IOException {
            reach(null);
            return new RowPage(revision(), read(RowKey.of(BROKER, key)), false, false);
        }

        private List<Row> read(String key) {
            return decode(table.read(view -> view.row(key)), false);
        }

        @Override
        public RowPage watch(long since, int waitMillis) throws IOException {
            reach(null);
            BrokerChanges unseen = table.read(view -> view.changes(BROKER, since));
            return new RowPage(revision(), decode(unseen.rows(), true), false, unseen.relist());
        }

        @Override
        public FeedPage follow(long since, int waitMillis) throws IOException {
            Claim claim = describeClaim();
            if (nodes != Setup.Nodes.CURRENT) {
                throw new RejectedException("UNSUPPORTED", "unknown request");
            }
            boolean relist = since == FeedPage.NO_REVISION || since != followedRevision;
            List<Row> changed = new ArrayList<>();
            if (relist || since != revision()) {
                Map<String, Row> gone = new HashMap<>(followedRows);
                followedRows = new HashMap<>();
                for (Row row : readAll()) {
                    followedRows.put(row.key(), row);
                    if (!row.equals(gone.remove(row.key()))) {
                        changed.add(row);
                    }
                }
                gone.keySet().forEach(name -> changed.add(new Row(name, true, new int[0], new long[0])));
            }
            followedRevision = revision();
            return new FeedPage(revision(), claim, relist ? List.of() : changed, relist);
        }

        @Override
        public void report(long token, long sequence, QueueReport report) {
            throw new AssertionError("a term must not report queues");
        }

        @Override
        public void close() {
            closed = true;
        }
    }
}
