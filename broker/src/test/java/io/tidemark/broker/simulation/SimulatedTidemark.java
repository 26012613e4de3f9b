package io.tidemark.broker.simulation;

import static io.tidemark.broker.wire.TableConnection.BROKER;

import io.tidemark.broker.wire.RejectedException;
import io.tidemark.broker.wire.TableConnection;
import io.tidemark.broker.wire.Tidemark;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.RowSelection;
import io.tidemark.table.StoredNotice;
import io.tidemark.table.command.Command;
import io.tidemark.table.command.CommandCodec;
import io.tidemark.table.command.CommandFormatException;
import io.tidemark.table.command.CommitOffsets;
import io.tidemark.table.command.DeleteOffsets;
import io.tidemark.table.command.ForgetBroker;
import io.tidemark.table.command.NoteBroker;
import io.tidemark.table.command.ResetOffsets;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Tidemark's real table, commands and log codec, behind a network that can fail. */
final class SimulatedTidemark {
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

    /** Each wipe or restore makes a new cluster. */
    private int clusters;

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
        clusters++;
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

    private final class Connection extends TableConnection {
        private final SimulatedBroker broker;

        private int restartsSeen = restarts;

        Connection(SimulatedBroker broker) {
            super(millis);
            this.broker = broker;
        }

        @Override
        public String clusterId() {
            return "cluster-" + clusters;
        }

        @Override
        protected OffsetTable table() {
            return table;
        }

        @Override
        protected List<String> rowKeys() {
            return ROW_KEYS;
        }

        @Override
        protected void apply(Command command) {
            SimulatedTidemark.this.apply(command);
        }

        @Override
        protected boolean keepsLineages() {
            return level >= FormatLevel.LINEAGE;
        }

        @Override
        protected void reach(@Nullable Command command) throws IOException {
            if (closed) {
                throw new IOException("closed");
            }
            if (broker.host.cutOff) {
                broker.block(TIMEOUT_MILLIS);
                throw new IOException("timed out");
            }
            if (restartsSeen != restarts) {
                restartsSeen = restarts;
                restartFeed();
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

        @Override
        protected String describeLineage(String stored) {
            return forgetsBranches ? stored.replaceFirst("table=\\w+:", "table=0:") : stored;
        }

        @Override
        public void note(String kind, String text, boolean informational) throws IOException {
            if (level < FormatLevel.LINEAGE) {
                reach(null);
                throw new RejectedException("UNSUPPORTED", "unknown request");
            }
            if (informational) {
                reach(null);
                observation = kind.equals("resumed") ? observation + "; " + text : text;
            } else if (!losesNotices) {
                propose(new NoteBroker(BROKER, new StoredNotice(kind, text, millis.getAsLong())));
                broker.hasSentNotice = true;
            }
        }
    }
}
