package io.tidemark.client;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.AuthorHeader;
import io.tidemark.core.protocol.ChangeTerms;
import io.tidemark.core.protocol.ChangeTerms.Reach;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.NoteBrokerRequestHeader;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.version.BuildVersion;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * An operator's change of one or more requests, which the history records with one reason and one {@link #id} so that
 * they can be undone together. Each request is atomic, but the operation is not. Thread-safe.
 *
 * <pre>{@code
 * ChangeAnswer done = client.operation("replay after a bad deploy").reset(positions);
 * }</pre>
 *
 * <p>The methods behave like those of {@link TidemarkClient}.
 */
public final class Operation {

    private final Calls calls;
    private final AdmissionControl admission;
    private final AuthorHeader author;

    Operation(Calls calls, AdmissionControl admission, String reason) {
        this(calls, admission, author(reason, calls.randomId()));
    }

    private Operation(Calls calls, AdmissionControl admission, AuthorHeader author) {
        this.calls = calls;
        this.admission = admission;
        this.author = author;
    }

    /** Validates a reason, and throws {@link IllegalArgumentException} if a node would reject it. */
    static AuthorHeader author(String reason, long operation) {
        try {
            return new AuthorHeader(reason, operation, false, 0);
        } catch (InvalidFieldException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Returns the random number that identifies this operation in {@link HistoryEvent#operation}. */
    public long id() {
        return author.operation();
    }

    /**
     * Returns this operation with the permission to change a broker that is not attached, which the nodes otherwise reject. Such a change
     * waits for the broker, and gives way to a change that {@code mqadmin} makes to the same queue meanwhile, unless the broker restarts after that.
     */
    public Operation queueIfAbsent() {
        return with(author.terms().queued());
    }

    /**
     * Returns this operation with the permission to move a group that has connected pull, lite pull or broadcasting consumers, which the
     * nodes otherwise reject. Such a consumer may skip a replay, or get it twice.
     */
    public Operation riskSkipsOrRepeats() {
        return with(author.terms().risking());
    }

    /** Returns this operation for a change that the nodes reject unless it reaches every broker that has one of its topics. */
    public Operation onEveryBroker() {
        return with(author.terms().reaching(Reach.TOPICS));
    }

    /** As {@link #onEveryBroker}, for a change of all topics of its groups, which may also read topics that Tidemark does not know. */
    public Operation onEveryBrokerOfItsGroups() {
        return with(author.terms().reaching(Reach.GROUPS));
    }

    /** Returns this operation for a change that need not reach other brokers than those of its positions, even if it selects all brokers. */
    public Operation onItsBrokers() {
        return with(author.terms().reaching(Reach.POSITIONS));
    }

    /** Returns this operation for offsets that a group had at a past time. The nodes reject them if their topic was created again since. */
    public Operation withOffsetsAsOf(Instant time) {
        return with(author.terms().asOf(Math.max(0, Times.millis(time))));
    }

    /** Returns this operation for the {@link #check} of a revision's undo. */
    public Operation undoing(long revision) {
        return new Operation(calls, admission, undoOf(revision));
    }

    /** Returns this operation for the {@link #check} of a group's clone. */
    public Operation cloning(String sourceGroup) {
        return with(author.terms().copying(sourceGroup));
    }

    private Operation with(ChangeTerms terms) {
        return new Operation(calls, admission, new AuthorHeader(author.reason(), id(), false, author.undoes(), terms));
    }

    /**
     * Returns why the nodes would reject a change now, or empty if they would accept it. Changes nothing.
     *
     * @param kind one of {@code SET}, {@code RESET}, {@code IMPORT}, {@code DELETE}, {@code CLONE} and {@code UNDO}
     * @param removals the positions to remove; 1 to 65,536 together with {@code positions}
     */
    public Optional<Objection> check(HistoryEvent.Kind kind, List<Position> positions, List<PositionKey> removals)
            throws TidemarkException {
        List<PositionKey> keys = Stream.concat(positions.stream().map(Position::key), removals.stream())
                .toList();
        List<Position> unused =
                Calls.checked(keys.stream().map(key -> new Position(key, 0)).toList());
        Request check = Request.check(kind.name().toLowerCase(Locale.ROOT), positions, removals)
                .by(author);
        return admission.await(calls.single(keys.size(), check, response -> objection(response, keys)));
    }

    private static Optional<Objection> objection(NodeResponse response, List<PositionKey> keys)
            throws TidemarkException {
        if (response.is(ErrorKind.UNSUPPORTED)) {
            return Optional.empty(); // a node of 0.8.0 objects to nothing
        }
        BitSet lacking = BitSet.valueOf(response.body()).get(0, keys.size());
        return Optional.ofNullable(response.fields().get(FieldName.OBJECTION))
                .map(reason -> new Objection(
                        reason, lacking.stream().mapToObj(keys::get).toList()));
    }

    /** Sets offsets as {@link TidemarkClient#commitByOperator} does, and returns the revision. */
    public long set(List<Position> positions) throws TidemarkException {
        return admission.await(calls.commitByOperator(positions, author));
    }

    /** As {@link #set}, without blocking. */
    public CompletableFuture<Long> setAsync(List<Position> positions) {
        return admission.start(() -> calls.commitByOperator(positions, author));
    }

    /** As {@link #set}, but recorded as an import. */
    public long importPositions(List<Position> positions) throws TidemarkException {
        return admission.await(calls.commitByOperator(positions, importing()));
    }

    /** As {@link #importPositions}, without blocking. */
    public CompletableFuture<Long> importPositionsAsync(List<Position> positions) {
        return admission.start(() -> calls.commitByOperator(positions, importing()));
    }

    /** Sets and holds positions as {@link TidemarkClient#reset} does. */
    public ChangeAnswer reset(List<Position> positions) throws TidemarkException {
        return admission.await(calls.reset(positions, author));
    }

    /** As {@link #reset}, without blocking. */
    public CompletableFuture<ChangeAnswer> resetAsync(List<Position> positions) {
        return admission.start(() -> calls.reset(positions, author));
    }

    /**
     * Resets some positions and removes others, atomically. The history records the change as an undo.
     *
     * @param undoes the revision that is undone
     * @param removals the positions to remove; 1 to 65,536 together with {@code positions}
     */
    public ChangeAnswer restore(long undoes, List<Position> positions, List<PositionKey> removals)
            throws TidemarkException {
        return admission.await(calls.restore(positions, removals, undoOf(undoes)));
    }

    /** As {@link #restore}, without blocking. */
    public CompletableFuture<ChangeAnswer> restoreAsync(
            long undoes, List<Position> positions, List<PositionKey> removals) {
        return admission.start(() -> calls.restore(positions, removals, undoOf(undoes)));
    }

    /** Deletes positions as {@link TidemarkClient#delete} does. */
    public ChangeAnswer delete(OffsetSelection selection) throws TidemarkException {
        return admission.await(calls.delete(selection, author));
    }

    /** As {@link #delete}, without blocking. */
    public CompletableFuture<ChangeAnswer> deleteAsync(OffsetSelection selection) {
        return admission.start(() -> calls.delete(selection, author));
    }

    /** Copies positions as {@link TidemarkClient#cloneGroup} does. */
    public ChangeAnswer cloneGroup(GroupClone clone) throws TidemarkException {
        return admission.await(calls.cloneGroup(clone, author));
    }

    /** As {@link #cloneGroup}, without blocking. */
    public CompletableFuture<ChangeAnswer> cloneGroupAsync(GroupClone clone) {
        return admission.start(() -> calls.cloneGroup(clone, author));
    }

    /** Removes a broker's claim as {@link TidemarkClient#forgetBroker} does. */
    public ChangeAnswer forgetBroker(String name) throws TidemarkException {
        return admission.await(calls.forgetBroker(name, author));
    }

    /** Retires a broker's lost members as {@link TidemarkClient#retireBrokerMembers} does. */
    public void retireBrokerMembers(String name) throws TidemarkException {
        Long unused = admission.await(calls.retireBrokerMembers(name, author));
    }

    /**
     * Records an event of a broker in the history. docs/reference/codes.md lists the kinds.
     *
     * @return its revision
     */
    public long note(String broker, String kind, String text) throws TidemarkException {
        Request note = Request.change(
                RequestCode.NOTE_BROKER,
                new NoteBrokerRequestHeader(broker, kind, text, true)
                        .toFields()
                        .with(FieldName.VERSION, BuildVersion.CURRENT));
        return admission.await(calls.single(1, note.by(author), NodeResponse::revision));
    }

    private AuthorHeader importing() {
        return new AuthorHeader(author.reason(), id(), true, 0, author.terms());
    }

    private AuthorHeader undoOf(long revision) {
        return new AuthorHeader(author.reason(), id(), false, revision, author.terms());
    }
}
