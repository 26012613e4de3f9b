package io.tidemark.server.remoting;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.protocol.AdvanceBrokerRequestHeader;
import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.BrokerRowsBody;
import io.tidemark.core.protocol.ClaimBrokerRequestHeader;
import io.tidemark.core.protocol.ClaimResponseHeader;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.FollowBrokerRequestHeader;
import io.tidemark.core.protocol.ListBrokerRequestHeader;
import io.tidemark.core.protocol.NoteBrokerRequestHeader;
import io.tidemark.core.protocol.RejectionsBody;
import io.tidemark.core.protocol.RejectionsBody.Rejection;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.RequestSigner;
import io.tidemark.core.protocol.ResponseCode;
import io.tidemark.core.protocol.WatchBrokerRequestHeader;
import io.tidemark.core.protocol.WriteBrokerRequestHeader;
import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.core.protocol.lag.ReportQueuesRequestHeader;
import io.tidemark.raft.TableChange;
import io.tidemark.testkit.wire.RawClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** One connection that sends the broker plug-in's requests for one broker. Rows are written as {@code key 0=5 1=7}. */
public final class BrokerSession {

    public static final String SECRET = "q7/Gc2Rk0aXwN1pV";

    public final RawClient client;

    private final ServedStore served;
    private final String broker;
    private final String account;
    private long token;
    private long sequence;

    public BrokerSession(ServedStore served, String broker) throws IOException {
        this(served, broker, "");
    }

    /** @param account the account that signs with {@link #SECRET}, or "" */
    public BrokerSession(ServedStore served, String broker, String account) throws IOException {
        this.served = served;
        this.broker = broker;
        this.account = account;
        this.client = served.connect();
    }

    /** Raises a store's format level to the one that allows claims. */
    public static ServedStore upgraded(ServedStore served) {
        served.store.changeAndWait(TableChange.raiseFormatLevel(FormatLevel.CLAIMS));
        return served;
    }

    /** Parses rows; a key that starts with '!' replaces its row. */
    public static byte[] rows(String... rows) {
        BrokerRowsBody.Builder body = BrokerRowsBody.builder();
        for (String row : rows) {
            String[] parts = row.split(" ", -1);
            body.row(parts[0].replace("!", ""), parts[0].startsWith("!"));
            for (int i = 1; i < parts.length; i++) {
                String[] position = parts[i].split("=", -1);
                body.position(Integer.parseInt(position[0]), Long.parseLong(position[1]));
            }
        }
        return body.build().encode();
    }

    /** Formats the rows of a successful response as {@link #rows} reads them, with a '*' after each held offset. */
    public static List<String> rowsOf(RemotingCommand response) {
        BrokerRowsBody body = BrokerRowsBody.decodeResponse(succeeded(response).body());
        List<String> rows = new ArrayList<>();
        for (int row = 0; row < body.rowCount(); row++) {
            StringJoiner text = new StringJoiner(" ").add((body.replace(row) ? "!" : "") + body.key(row));
            for (int at = body.start(row); at < body.end(row); at++) {
                text.add(body.queueId(at) + "=" + body.offset(at) + (body.held(at) ? "*" : ""));
            }
            rows.add(text.toString());
        }
        return rows;
    }

    public static List<Rejection> rejectionsOf(RemotingCommand response) {
        return RejectionsBody.decode(succeeded(response).body()).rejections();
    }

    public static RemotingCommand succeeded(RemotingCommand response) {
        assertThat(response.code()).as(response.remark()).isEqualTo(ResponseCode.SUCCESS);
        return response;
    }

    public static @Nullable ErrorKind errorOf(RemotingCommand response) {
        return AnswerHeader.from(response.extFields()).errorKind();
    }

    public RemotingCommand call(int code, ExtFields fields, byte[] body) throws Exception {
        return client.call(signed(served.request(code, fields, body)));
    }

    public RemotingCommand describe() throws Exception {
        return call(RequestCode.DESCRIBE_CLAIM, ExtFields.of(FieldName.BROKER_NAME, broker), new byte[0]);
    }

    public ClaimResponseHeader currentClaim() throws Exception {
        return ClaimResponseHeader.from(succeeded(describe()).extFields());
    }

    public RemotingCommand claim(long previousToken, long epoch, long session) throws Exception {
        ClaimBrokerRequestHeader header =
                new ClaimBrokerRequestHeader(broker, previousToken, epoch, "10.0.0.1:10911", session, false);
        return call(RequestCode.CLAIM_BROKER, header.toFields(), new byte[0]);
    }

    /** Replaces the current claim, and writes under the new claim from now on. */
    public BrokerSession claimed() throws Exception {
        ClaimResponseHeader current = currentClaim();
        succeeded(claim(current.token(), current.epoch() + 1, current.session() + 1));
        token = currentClaim().token();
        return this;
    }

    /** Sends a report without a catalog. Until a master's first report, a change of its positions waits for one. */
    public BrokerSession reported(long reportSequence) throws Exception {
        succeeded(call(
                RequestCode.REPORT_QUEUES,
                new ReportQueuesRequestHeader(broker, token, reportSequence).toFields(),
                new QueueReportBody(false, Map.of(), Map.of(), null).encode()));
        return this;
    }

    public RemotingCommand write(String... rows) throws Exception {
        return write(rows(rows));
    }

    public RemotingCommand write(byte[] body) throws Exception {
        WriteBrokerRequestHeader header =
                new WriteBrokerRequestHeader(broker, token, ++sequence, 0, 0, WriteBrokerRequestHeader.NO_MARK, 0);
        return call(RequestCode.WRITE_BROKER_OFFSETS, header.toFields(), body);
    }

    /** Writes as a broker with {@code tidemarkMode=observe}. */
    public RemotingCommand writeObserving(String... rows) throws Exception {
        WriteBrokerRequestHeader header = new WriteBrokerRequestHeader(
                broker, token, ++sequence, 0, 0, WriteBrokerRequestHeader.NO_MARK, 0, "", true);
        return call(RequestCode.WRITE_BROKER_OFFSETS, header.toFields(), rows(rows));
    }

    /** Writes no rows, with this value in the field {@code lineage}. */
    public RemotingCommand writeLineage(String lineage) throws Exception {
        ExtFields.Builder fields = ExtFields.builder().add(FieldName.LINEAGE, lineage);
        new WriteBrokerRequestHeader(broker, token, ++sequence, 0, 0, WriteBrokerRequestHeader.NO_MARK, 0)
                .toFields()
                .forEach(fields::add);
        return call(RequestCode.WRITE_BROKER_OFFSETS, fields.build(), rows());
    }

    /** Writes a row as the change of an admin tool at 192.0.2.7; {@code previous} is the field's value. */
    public RemotingCommand writeAdminChange(String kind, String previous, String row) throws Exception {
        ExtFields.Builder fields = ExtFields.builder()
                .add(FieldName.KIND, kind)
                .add(FieldName.ADDRESS, "192.0.2.7")
                .add(FieldName.REASON, "at the broker")
                .add(FieldName.OPERATION, 42)
                .add(FieldName.PREVIOUS, previous);
        new WriteBrokerRequestHeader(broker, token, ++sequence, 0, 0, WriteBrokerRequestHeader.NO_MARK, 0, "log", false)
                .toFields()
                .forEach(fields::add);
        return call(RequestCode.WRITE_BROKER_OFFSETS, fields.build(), rows(row));
    }

    public RemotingCommand note(String kind, String text) throws Exception {
        return call(
                RequestCode.NOTE_BROKER,
                new NoteBrokerRequestHeader(broker, kind, text, false).toFields(),
                new byte[0]);
    }

    public RemotingCommand advance(long claimToken, long claimSequence, String... rows) throws Exception {
        return call(
                RequestCode.ADVANCE_BROKER_OFFSETS,
                new AdvanceBrokerRequestHeader(broker, claimToken, claimSequence).toFields(),
                rows(rows));
    }

    public RemotingCommand list(String after, String row) throws Exception {
        return call(
                RequestCode.LIST_BROKER_OFFSETS,
                new ListBrokerRequestHeader(broker, after, row).toFields(),
                new byte[0]);
    }

    public List<String> listed() throws Exception {
        return rowsOf(list("", ""));
    }

    public RemotingCommand watch(long since, long waitMillis) throws Exception {
        return client.call(watchRequest(since, waitMillis));
    }

    public RemotingCommand follow(long since) throws Exception {
        return client.call(followRequest(since, 0));
    }

    RemotingCommand followRequest(long since, long waitMillis) {
        return signed(served.request(
                RequestCode.FOLLOW_BROKER, new FollowBrokerRequestHeader(broker, since, waitMillis).toFields()));
    }

    /** Starts a watch with the longest wait, and does not wait for its response. */
    void startWatch() throws IOException {
        client.send(watchRequest(0, WatchBrokerRequestHeader.WAIT_MILLIS_MAX));
    }

    private RemotingCommand watchRequest(long since, long waitMillis) {
        return signed(served.request(
                RequestCode.WATCH_BROKER, new WatchBrokerRequestHeader(broker, since, waitMillis).toFields()));
    }

    private RemotingCommand signed(RemotingCommand request) {
        return account.isEmpty() ? request : new RequestSigner(SECRET).sign(request, account);
    }
}
