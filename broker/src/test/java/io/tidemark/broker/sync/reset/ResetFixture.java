package io.tidemark.broker.sync.reset;

import io.tidemark.broker.sync.FakeBroker;
import io.tidemark.broker.sync.FakeConsumers;
import io.tidemark.broker.sync.TermFixture;
import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.sync.port.Sender;
import io.tidemark.broker.sync.report.Attempts;
import io.tidemark.broker.sync.table.AdminChanges;
import io.tidemark.broker.wire.AdminCommand;
import io.tidemark.broker.wire.QueueCause;
import io.tidemark.broker.wire.ResetSign;
import java.util.Map;
import java.util.Objects;

/** Plays the requests of clients to a broker's {@link Resets}. Queue 0 of the group starts at 200, and has 1,000 messages. */
abstract class ResetFixture extends TermFixture {
    static final long SERVED = Resets.SERVE;
    static final AdminCommand TOOL = new AdminCommand(AdminCommand.Kind.RESET, "192.0.2.1", "mqadmin", 1);
    private static final int BATCH = 32;

    final FakeBroker broker = new FakeBroker();
    final FakeConsumers consumers = broker.consumers;
    final AdminChanges history = new AdminChanges(log, environment::nanos);
    Resets resets = new Resets(broker, new Attempts(log), false, history, environment, log);

    ResetFixture() {
        broker.commit(ROW, 0, 200);
        pulledTo(200);
        history.setRecording(true);
        resets.early.stop();
    }

    void observe() {
        resets = new Resets(broker, new Attempts(log), true, history, environment, log);
    }

    Client connect(String id, Client.Style style, Client.Language language) {
        Client client = new Client(new FakeConsumers.Link(id, false), id, style, language);
        consumers.registered.add(client);
        return client;
    }

    Client push(String id) {
        return connect(id, Client.Style.PUSH, Client.Language.JAVA);
    }

    Client lite(String id) {
        return connect(id, Client.Style.PULL, Client.Language.JAVA);
    }

    /** Returns a connection that has sent no heartbeat. */
    static Client unregistered(String host, boolean isSecondary) {
        return new Client(new FakeConsumers.Link(host, isSecondary), null, Client.Style.UNKNOWN, Client.Language.JAVA);
    }

    static void close(Client client) {
        ((FakeConsumers.Link) client.link).isOpen = false;
    }

    void reset(long target) {
        resets.apply(ROW, Map.of(0, target));
    }

    void load(long target) {
        resets.load(ROW, Map.of(0, target));
    }

    /** Does what RocketMQ and the hook do for {@code mqadmin resetOffsetByTime}. */
    void resetByTool(long target) {
        Map<Integer, Long> before = Map.of(0, stored());
        if (consumers.usesServerSide) {
            consumers.assign(ROW, Map.of(0, target));
            broker.commit(ROW, 0, target);
        }
        resets.adopt(TOOL, ROW, before, Map.of(0, target));
    }

    long stored() {
        return broker.offset(ROW, 0);
    }

    void pulledTo(long offset) {
        consumers.pulled.put(FakeConsumers.key(ROW, 0), offset);
    }

    long query(Client client) {
        resets.query(Sender.ofQuery(client), ROW, 0, null);
        return stored();
    }

    /** Starts a queue as a consumer does after a rebalance, and returns its offset. */
    long start(Client client) {
        long offset = query(client);
        long redirect = pull(client, offset);
        return redirect == SERVED ? offset : redirect;
    }

    long pull(Client client, long offset) {
        boolean isLite = client.style == Client.Style.PULL || client.style == Client.Style.ASSIGNING;
        return pull(Sender.ofPull(client, isLite ? Sender.Pull.LITE : Sender.Pull.PLAIN, false), offset);
    }

    long pull(Sender sender, long offset) {
        long redirect = resets.pull(sender, ROW, 0, offset, BATCH);
        if (redirect == SERVED) {
            pulledTo(offset + BATCH);
        }
        return redirect;
    }

    /** Sends a oneway commit, and returns the table's offset after it. */
    long commit(Client client, long offset) {
        return commit(Sender.ofCommit(client, true, false), offset);
    }

    long commit(Sender sender, long offset) {
        if (resets.commit(sender, ROW, 0, offset)) {
            broker.commit(ROW, 0, offset);
        }
        return stored();
    }

    void passSeconds(long seconds) {
        pass(1_000 * seconds);
        resets.tick();
    }

    ResetSign sign() {
        return Objects.requireNonNull(
                        Objects.requireNonNull(resets.statuses().get(ROW)).get(0))
                .sign;
    }

    boolean isHeld() {
        return resets.checkHold(ROW, 0);
    }

    /** Returns the status like {@code WAITING a}, or "none". */
    String status() {
        ResetStatus status = resets.statuses().getOrDefault(ROW, Map.of()).get(0);
        return status == null ? "none" : describe(status);
    }

    private static String describe(ResetStatus status) {
        QueueCause cause = status.sign.cause;
        if (cause == QueueCause.RESET_FOLLOWED) {
            return "FOLLOWED";
        }
        String state = cause == null || status.sign == ResetSign.UNMOVED || status.sign == ResetSign.DRAINING
                ? status.sign.name()
                : cause.name().substring("RESET_".length());
        return state + (status.client == null ? "" : " " + status.client.link.host());
    }
}
