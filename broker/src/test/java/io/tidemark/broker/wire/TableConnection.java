package io.tidemark.broker.wire;

import io.tidemark.core.offset.RowKey;
import io.tidemark.table.BrokerChanges;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.BrokerWrite;
import io.tidemark.table.Claimant;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.command.AdvanceBrokerOffsets;
import io.tidemark.table.command.BrokerCommand;
import io.tidemark.table.command.ClaimBroker;
import io.tidemark.table.command.Command;
import io.tidemark.table.command.WriteBrokerOffsets;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A connection that serves one broker's requests from Tidemark's real table and commands. Subclasses inject faults. */
public abstract class TableConnection implements Tidemark {

    public static final String BROKER = "broker-a";

    protected volatile boolean closed;

    private final LongSupplier millis;

    /** The rows at the revision of the last response of the feed, by name. */
    private Map<String, Row> followedRows = Map.of();

    private long followedRevision = FeedPage.NO_REVISION;

    private boolean isLastWriteConfirmed;

    protected TableConnection(LongSupplier millis) {
        this.millis = millis;
    }

    protected abstract OffsetTable table();

    /** Returns the sorted keys of all rows that may exist. */
    protected abstract List<String> rowKeys();

    /** Fails if a request does not reach the table. The command is null for a read. */
    protected abstract void reach(@Nullable Command command) throws IOException;

    protected abstract void apply(Command command);

    protected abstract boolean keepsLineages();

    protected String describeLineage(String stored) {
        return stored;
    }

    protected long describeIdleMillis(long measured) {
        return measured;
    }

    /** Makes the feed's next response ask for a listing. */
    protected final void restartFeed() {
        followedRevision = FeedPage.NO_REVISION;
    }

    @Override
    public String clusterId() {
        return "cluster";
    }

    @Override
    public MasterClaim describeClaim() throws IOException {
        reach(null);
        var claim = table().read(view -> view.claim(BROKER));
        if (claim == null) {
            return table().read(view -> view.claimOrRemainder(BROKER)) == null
                    ? MasterClaim.NONE
                    : MasterClaim.FORGOTTEN;
        }
        return new MasterClaim(
                claim.token(),
                claim.claimant().epoch(),
                claim.claimant().session(),
                claim.sequence(),
                describeIdleMillis(claim.idleMillis(millis.getAsLong())),
                claim.progress().mark(),
                claim.progress().markEpoch(),
                claim.progress().logPosition(),
                claim.progress().skipped(),
                claim.claimant().owner(),
                claim.claimant().acting(),
                describeLineage(claim.lineage()));
    }

    @Override
    public void claim(long previous, long epoch, String owner, long session, boolean acting) throws IOException {
        propose(new ClaimBroker(millis.getAsLong(), BROKER, previous, new Claimant(epoch, owner, session, acting)));
    }

    @Override
    public List<RejectedOffset> write(Write write) throws IOException {
        writeRows(write, write.rows);
        return List.of();
    }

    /** Applies a write with only the rows that the node admits. */
    protected final void writeRows(Write write, List<Row> admitted) throws IOException {

        propose(new WriteBrokerOffsets(
                millis.getAsLong(),
                new BrokerWrite(
                        write.token,
                        write.sequence,
                        write.seen,
                        write.logPosition,
                        write.mark == 0 ? BrokerWrite.NO_MARK : write.mark,
                        write.skipped,
                        encode(admitted),
                        keepsLineages() ? write.lineage : "",
                        false),
                write instanceof Write.ByAdmin change && keepsLineages() ? encode(change.previous) : null));
        isLastWriteConfirmed = write instanceof Write.Awaited
                && table().read(view -> view.claim(BROKER)).isCompleteAfter(write.token, write.sequence);
    }

    @Override
    public boolean isLastWriteConfirmed() {
        return isLastWriteConfirmed;
    }

    @Override
    public List<RejectedOffset> advance(long token, long sequence, List<Row> rows) throws IOException {
        propose(new AdvanceBrokerOffsets(millis.getAsLong(), token, sequence, encode(rows)));
        return List.of();
    }

    @Override
    public RowPage list(String after) throws IOException {
        reach(null);
        return new RowPage(revision(), readAll(), false, false);
    }

    private List<Row> readAll() {
        List<Row> rows = new ArrayList<>();
        rowKeys().forEach(key -> rows.addAll(read(key)));
        return rows;
    }

    @Override
    public RowPage row(String key) throws IOException {
        reach(null);
        return new RowPage(revision(), read(RowKey.of(BROKER, key)), false, false);
    }

    private List<Row> read(String key) {
        return decode(table().read(view -> view.row(key)), false);
    }

    @Override
    public RowPage watch(long since, int waitMillis) throws IOException {
        reach(null);
        BrokerChanges unseen = table().read(view -> view.changes(BROKER, since));
        return new RowPage(revision(), decode(unseen.rows(), true), false, unseen.relist());
    }

    @Override
    public FeedPage follow(long since, int waitMillis) throws IOException {
        MasterClaim claim = describeClaim();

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

    protected final void propose(BrokerCommand command) throws IOException {
        reach(command);
        if (table().read(command::rejection) != null) {
            throw new RejectedException("FENCED", "fenced");
        }
        apply(command);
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

    private long revision() {
        return table().summary().index();
    }
}
