package io.tidemark.failover.broker;

import static org.awaitility.Awaitility.await;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.AuthorHeader;
import io.tidemark.core.protocol.ChangeTerms;
import io.tidemark.core.protocol.ChangedResponseHeader;
import io.tidemark.core.protocol.ClaimBrokerRequestHeader;
import io.tidemark.core.protocol.ClaimResponseHeader;
import io.tidemark.core.protocol.CloneGroupRequestHeader;
import io.tidemark.core.protocol.DeleteOffsetsRequestHeader;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.ListBrokerRequestHeader;
import io.tidemark.core.protocol.PageResponseHeader;
import io.tidemark.core.protocol.RejectionsBody;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.ResponseCode;
import io.tidemark.core.protocol.WatchBrokerRequestHeader;
import io.tidemark.core.protocol.WatchResponseHeader;
import io.tidemark.core.protocol.WriteBrokerRequestHeader;
import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.core.protocol.lag.ReportQueuesRequestHeader;
import io.tidemark.failover.history.broker.Action;
import io.tidemark.failover.history.broker.Action.Claim;
import io.tidemark.failover.history.broker.Action.Clone;
import io.tidemark.failover.history.broker.Action.Delete;
import io.tidemark.failover.history.broker.Action.Describe;
import io.tidemark.failover.history.broker.Action.Listing;
import io.tidemark.failover.history.broker.Action.Reset;
import io.tidemark.failover.history.broker.Action.Watch;
import io.tidemark.failover.history.broker.Action.Write;
import io.tidemark.failover.history.broker.BrokerOperation;
import io.tidemark.failover.history.broker.BrokerOperation.Status;
import io.tidemark.failover.history.broker.Row;
import io.tidemark.testkit.cluster.ClusterNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.function.Function;

/**
 * Sends requests about one broker through changing nodes, once each, and records them. A read that fails returns
 * nothing. An error that no fault explains throws {@link IllegalStateException}. One thread owns it.
 */
final class BrokerClient implements AutoCloseable {

    /** The checks are about changes that wait for a master, too. */
    private static final AuthorHeader QUEUED = new AuthorHeader("", 0, false, 0, ChangeTerms.NONE.queued());

    private static final byte[] NO_BODY = {};

    private final String name;
    private final String broker;
    private final BrokerRecorder recorder;
    private final RoamingSocket socket;

    /** A successful read. */
    record Result<R>(long revision, R value) {}

    BrokerClient(String name, BrokerRecorder recorder, List<ClusterNode> nodes, Random random) {
        this.name = name;
        this.broker = recorder.broker();
        this.recorder = recorder;
        this.socket = new RoamingSocket(nodes, new Random(random.nextLong()));
    }

    /** Repeats an attempt until it has a result. */
    static <R> R patiently(String what, Callable<Optional<R>> attempt) {
        return await(what)
                .atMost(ClusterNode.PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .pollInSameThread()
                .until(attempt, Optional::isPresent)
                .orElseThrow();
    }

    Status claim(Claim claim) {
        ExtFields fields = new ClaimBrokerRequestHeader(
                        broker, claim.previousToken(), claim.epoch(), name, claim.session(), false)
                .toFields();
        return change(RequestCode.CLAIM_BROKER, fields, NO_BODY, claim, response -> claim);
    }

    /** Sends an empty queue report. It changes no position, so the history leaves it out. */
    void report(Write next) {
        if (socket.connect()) {
            var unused = call(
                    RequestCode.REPORT_QUEUES,
                    new ReportQueuesRequestHeader(broker, next.token(), next.sequence()).toFields(),
                    new QueueReportBody(false, Map.of(), Map.of(), null).encode());
        }
    }

    Status write(Write write) {
        ExtFields fields = new WriteBrokerRequestHeader(
                        broker, write.token(), write.sequence(), write.seen(), write.offset(), write.offset(), 0)
                .toFields();
        return change(RequestCode.WRITE_BROKER_OFFSETS, fields, RowBodies.encode(write), write, response -> {
            RejectionsBody rejected = RejectionsBody.decode(response.body());
            if (!rejected.rejections().isEmpty()) {
                throw new IllegalStateException("valid positions of %s were rejected: %s".formatted(write, rejected));
            }
            return write;
        });
    }

    Status reset(Reset reset) {
        return change(
                RequestCode.RESET_OFFSETS,
                QUEUED.addTo(ExtFields.EMPTY),
                RowBodies.encode(broker, reset),
                reset,
                response -> reset);
    }

    Status delete(String row) {
        ExtFields fields =
                new DeleteOffsetsRequestHeader(RowKey.group(row), RowKey.topic(row), broker, false).toFields();
        return change(
                RequestCode.DELETE_OFFSETS,
                QUEUED.addTo(fields),
                NO_BODY,
                new Delete(row, false),
                response -> new Delete(row, changed(response)));
    }

    /** Clones one row to another row of the same topic. */
    Status cloneRow(String source, String row) {
        ExtFields fields = new CloneGroupRequestHeader(
                        RowKey.group(source), RowKey.group(row), RowKey.topic(source), broker, false)
                .toFields();
        return change(
                RequestCode.CLONE_GROUP,
                QUEUED.addTo(fields),
                NO_BODY,
                new Clone(source, row, false),
                response -> new Clone(source, row, changed(response)));
    }

    Optional<Describe> describe() {
        return read(RequestCode.DESCRIBE_CLAIM, ExtFields.of("bname", broker), response -> {
                    ClaimResponseHeader claim = ClaimResponseHeader.from(response.extFields());
                    return new Describe(claim.token(), claim.epoch(), claim.session(), claim.sequence(), claim.mark());
                })
                .map(Result::value);
    }

    Optional<Result<Watch>> watch(long since, long waitMillis) {
        return read(
                RequestCode.WATCH_BROKER,
                new WatchBrokerRequestHeader(broker, since, waitMillis).toFields(),
                response -> new Watch(
                        since,
                        WatchResponseHeader.from(response.extFields()).relist(),
                        RowBodies.decode(response.body(), false)));
    }

    /** Reads one row, only to record it. */
    void listRow(String row) {
        read(RequestCode.LIST_BROKER_OFFSETS, new ListBrokerRequestHeader(broker, "", row).toFields(), response -> {
            List<Row> rows = RowBodies.decode(response.body(), true);
            return new Listing(false, rows.isEmpty() ? List.of(new Row(row, true, Map.of())) : rows);
        });
    }

    /** Reads all rows. The checkers need them at one revision, so the workloads keep a broker within one page. */
    Optional<List<Row>> list() {
        return read(
                        RequestCode.LIST_BROKER_OFFSETS,
                        new ListBrokerRequestHeader(broker, "", "").toFields(),
                        response -> {
                            if (PageResponseHeader.from(response.extFields()).more()) {
                                throw new IllegalStateException(
                                        "the positions of " + broker + " do not fit in one page");
                            }
                            return new Listing(true, RowBodies.decode(response.body(), true));
                        })
                .map(result -> result.value().rows());
    }

    @Override
    public void close() {
        socket.close();
    }

    /** Records a request that changes state, as {@code sent} unless it succeeds. */
    private Status change(
            int code, ExtFields fields, byte[] body, Action sent, Function<RemotingCommand, Action> succeeded) {
        if (!socket.connect()) {
            return Status.REFUSED;
        }
        long invokedNanos = recorder.elapsedNanos();
        Optional<RemotingCommand> response = call(code, fields, body);
        Status status = response.map(this::status).orElse(Status.UNKNOWN);
        if (status == Status.OK) {
            record(invokedNanos, status, revision(response.orElseThrow()), succeeded.apply(response.orElseThrow()));
        } else {
            record(invokedNanos, status, 0, sent);
        }
        return status;
    }

    private <R extends Action> Optional<Result<R>> read(
            int code, ExtFields fields, Function<RemotingCommand, R> parser) {
        if (!socket.connect()) {
            return Optional.empty();
        }
        long invokedNanos = recorder.elapsedNanos();
        Optional<Result<R>> result = call(code, fields, NO_BODY)
                .filter(response -> status(response) == Status.OK)
                .map(response -> new Result<>(revision(response), parser.apply(response)));
        result.ifPresent(read -> record(invokedNanos, Status.OK, read.revision(), read.value()));
        return result;
    }

    /** Returns the response, or nothing if the outcome is unknown. Leaves a node that cannot serve. */
    private Optional<RemotingCommand> call(int code, ExtFields fields, byte[] body) {
        try {
            RemotingCommand response = socket.call(code, fields, body);
            if (response.code() != ResponseCode.SUCCESS && response.code() != ErrorKind.FENCED.code()) {
                socket.close();
            }
            return Optional.of(response);
        } catch (IOException noResponse) {
            socket.close();
            return Optional.empty();
        }
    }

    private Status status(RemotingCommand response) {
        int code = response.code();
        if (code == ResponseCode.SUCCESS) {
            return Status.OK;
        } else if (code == ErrorKind.FENCED.code()) {
            return Status.FENCED;
        } else if (code == ErrorKind.OUTCOME_UNKNOWN.code()) {
            return Status.UNKNOWN;
        } else if (code == ErrorKind.UNAVAILABLE.code() || code == ErrorKind.BUSY.code()) {
            return Status.REFUSED;
        }
        throw new IllegalStateException(
                "%s of %s got an unexpected error from %s: %s".formatted(name, broker, socket.node(), response));
    }

    private void record(long invokedNanos, Status status, long revision, Action action) {
        recorder.add(new BrokerOperation(
                name, socket.node(), invokedNanos, recorder.elapsedNanos(), status, revision, action));
    }

    private static long revision(RemotingCommand response) {
        return response.extFields().requireLong("revision");
    }

    private static boolean changed(RemotingCommand response) {
        return ChangedResponseHeader.from(response.extFields()).changed() > 0;
    }
}
