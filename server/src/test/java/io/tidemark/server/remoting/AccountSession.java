package io.tidemark.server.remoting;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.GroupOffsetsBody;
import io.tidemark.core.protocol.PositionList;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.RequestSigner;
import io.tidemark.raft.TableChange;
import io.tidemark.raft.start.Troubles;
import io.tidemark.server.access.AccessControl;
import io.tidemark.server.settings.LimitSettings;
import io.tidemark.testkit.wire.RawClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** One connection that signs its requests as an account. Fields are written as {@code name=value name=value}. */
public final class AccountSession {

    private static final String ACCOUNTS = """
            ops.secretKey=%1$s
            ops.*@*=ADMIN
            owner.secretKey=%1$s
            owner.*@billing=ADMIN
            app.secretKey=%1$s
            app.*@billing=COMMIT
            narrow.secretKey=%1$s
            narrow.orders@billing=COMMIT
            reader.secretKey=%1$s
            reader.orders@billing=GET
            """.formatted(BrokerSession.SECRET);

    private final ServedStore served;
    private final RawClient client;
    private final String account;

    public AccountSession(ServedStore served, String account) throws IOException {
        this.served = served;
        this.client = served.connect();
        this.account = account;
    }

    /** Serves a store at the format level of history, with the accounts ops, owner, app, narrow and reader. */
    public static ServedStore serve(Path directory, LimitSettings limits) throws Exception {
        Path accounts = Files.writeString(directory.resolve("accounts.conf"), ACCOUNTS);
        ServedStore served = new ServedStore(
                ServedStore.settings(4_096, limits, Duration.ofMinutes(2)), AccessControl.by(accounts, new Troubles()));
        served.store.changeAndWait(TableChange.raiseFormatLevel(FormatLevel.HISTORY));
        return served;
    }

    /** Builds a body from positions of the default broker, each written as {@code topic group queueId offset}. */
    public static CommitOffsetsBody offsets(String... positions) {
        CommitOffsetsBody.Builder body = CommitOffsetsBody.builder();
        for (String position : positions) {
            String[] parts = position.split(" ", -1);
            body.add("", parts[0], parts[1], Integer.parseInt(parts[2]), Long.parseLong(parts[3]));
        }
        return body.build();
    }

    /** Formats a page of positions as {@link #offsets} reads them, with a '*' after each held offset. */
    public static List<String> positionsOf(RemotingCommand response) {
        GroupOffsetsBody body =
                GroupOffsetsBody.decode(BrokerSession.succeeded(response).body());
        PositionList all = body.positions();
        return IntStream.range(0, all.size())
                .mapToObj(i -> all.topic(all.rowOf(i)) + " " + all.group(all.rowOf(i)) + " " + all.queueId(i) + " "
                        + body.offset(i) + (body.held(i) ? "*" : ""))
                .toList();
    }

    public static long revisionOf(RemotingCommand response) {
        return AnswerHeader.from(BrokerSession.succeeded(response).extFields()).revision();
    }

    public RemotingCommand call(int code, String fields) throws Exception {
        return call(code, fields, new byte[0]);
    }

    public RemotingCommand call(int code, String fields, byte[] body) throws Exception {
        return client.call(new RequestSigner(BrokerSession.SECRET)
                .sign(served.request(code, ServedStore.parseFields(fields), body), account));
    }

    public long commit(String... positions) throws Exception {
        return revisionOf(
                call(RequestCode.COMMIT_OFFSETS, "", offsets(positions).encode()));
    }

    public List<String> describe(String group) throws Exception {
        return positionsOf(call(RequestCode.DESCRIBE_GROUP, "consumerGroup=" + group));
    }
}
