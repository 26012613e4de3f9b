package io.tidemark.server.access;

import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.verdict.RejectedClient;
import io.tidemark.core.version.Releases;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * The clients that this node keeps rejecting, and that may be brokers. A rejected plug-in tries all of its servers every few seconds, so
 * each node sees that for itself. Bounded, because any client can add to it. Thread-safe.
 */
public final class Rejections {
    static final int CLIENTS_MAX = 1_024;

    /** A command with a mistyped secret gives up sooner, and must not be taken for the broker on its host. */
    private static final long LASTING_MILLIS = 2_000;

    /** A plug-in tries to report every 3 s. */
    private static final long EXPIRY_MILLIS = 7_000;

    /** The requests with which a plug-in begins on a connection, or goes on in every role. */
    private static final Set<Integer> OF_PLUGINS =
            Set.of(RequestCode.NODE_STATUS, RequestCode.DESCRIBE_CLAIM, RequestCode.REPORT_MEMBER);

    private static final Pattern BROKER = Pattern.compile("[%|a-zA-Z0-9_.-]{0,127}");

    /** Why a client is rejected, in the words for a broker's operator. */
    public enum Reason {
        WRONG_SECRET(
                "unknown account or wrong secret key",
                "Give the broker its account's current secret key, in a site with brokers/install."),
        UNSIGNED("they have no account", "Set tidemarkAccount and tidemarkSecretKeyFile, and restart the broker."),
        NOT_PERMITTED(
                "their account may not act for this broker",
                "Add the broker's name to the account's brokers entry on all nodes, in a site with bin/site --brokers."),
        OLD_JAR(
                "they come from a tidemark-broker jar before " + Releases.OLDEST_SUPPORTED,
                "Install the nodes' release of the jar, in a site with brokers/install, and restart the broker. Until then it runs without Tidemark."),
        TLS_REQUIRED(
                "they do not use TLS", "Set tidemarkTlsTrust to the nodes' CA certificate, and restart the broker."),
        TLS_DISABLED(
                "they use TLS, which is off on the node",
                "Set tls.server.mode on the nodes. Or set tidemarkTls=false, and restart the broker."),
        TLS_FAILED(
                "the TLS handshake fails",
                "Run 'java -jar' with the tidemark-broker jar and broker.conf on that host. It names the certificate at fault.");

        private final String cause;
        private final String remedy;

        Reason(String cause, String remedy) {
            this.cause = cause;
            this.remedy = remedy;
        }

        /** Words the response to a rejected request. */
        public String remark() {
            return "Tidemark rejects this broker's requests, because " + cause + ". " + remedy;
        }
    }

    private record Client(String address, String broker, Reason reason) {}

    private record Period(long firstMillis, long lastMillis) {}

    private final LongSupplier monotonicMillis;

    /** In the order of their last rejections. Guarded by this. */
    private final Map<Client, Period> clients = new LinkedHashMap<>();

    public Rejections() {
        this(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    Rejections(LongSupplier monotonicMillis) {
        this.monotonicMillis = monotonicMillis;
    }

    /** Records a request without permission, if a plug-in could have sent it. */
    public void add(RemotingCommand request, UnauthorizedException rejection) {
        boolean isSigned = !request.extFields().getOr(FieldName.ACCESS_KEY, "").isEmpty();
        Reason reason = !isSigned
                ? Reason.UNSIGNED
                : rejection.caller().isAnonymous() ? Reason.WRONG_SECRET : Reason.NOT_PERMITTED;
        add(request, rejection.caller(), reason);
    }

    /** Records a rejected request, if a plug-in could have sent it. */
    public void add(RemotingCommand request, Caller caller, Reason reason) {
        String broker = request.extFields().getOr(FieldName.BROKER_NAME, "");
        if (OF_PLUGINS.contains(request.code()) && BROKER.matcher(broker).matches()) {
            add(new Client(caller.address(), broker, reason));
        }
    }

    /** Records a connection that ended before its first request. */
    public void add(Caller client, Reason reason) {
        add(new Client(client.address(), "", reason));
    }

    private synchronized void add(Client client) {
        long nowMillis = monotonicMillis.getAsLong();
        Period earlier = clients.remove(client);
        boolean continues = earlier != null && nowMillis - earlier.lastMillis() < EXPIRY_MILLIS;
        clients.put(client, new Period(earlier != null && continues ? earlier.firstMillis() : nowMillis, nowMillis));
        if (clients.size() > CLIENTS_MAX) {
            clients.remove(clients.keySet().iterator().next());
        }
    }

    /** Returns the clients that have been rejected for some seconds, and still are. */
    public synchronized List<RejectedClient> lasting() {
        long nowMillis = monotonicMillis.getAsLong();
        clients.values().removeIf(period -> nowMillis - period.lastMillis() >= EXPIRY_MILLIS);
        return clients.entrySet().stream()
                .filter(entry ->
                        entry.getValue().lastMillis() - entry.getValue().firstMillis() >= LASTING_MILLIS)
                .map(Map.Entry::getKey)
                .map(client -> new RejectedClient(
                        client.address(),
                        client.broker(),
                        "Tidemark rejects requests from " + client.address() + ": " + client.reason().cause + ".",
                        client.reason().remedy))
                .toList();
    }
}
