package io.tidemark.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Configures a {@link TidemarkClient}. Only the servers are required; the other defaults suit a cluster in one data
 * centre. Not thread-safe; use a builder once.
 */
public final class TidemarkClientBuilder {

    private final List<ServerAddress> servers = new ArrayList<>();
    private String brokerName = "";
    private Duration deadline = Duration.ofSeconds(5);
    private Duration connectTimeout = Duration.ofSeconds(2);
    private Duration silenceMax = Duration.ofSeconds(2);
    private Duration answerWait = Duration.ofMillis(3_500);
    private Duration settleTime = Duration.ofSeconds(3);
    private boolean resendUnknown;
    private int waitingPositionsMax = 1 << 18;
    private int batchesUnderWayMax = 4;
    private @Nullable ClientTls tls;
    private @Nullable Credentials credentials;

    TidemarkClientBuilder() {}

    /**
     * Adds some or all of the cluster's nodes, as {@code host:port} with IPv6 addresses in brackets. The client finds
     * the leader through any of them. One string may hold several addresses, separated by {@code ,} or {@code ;}.
     *
     * @throws IllegalArgumentException if an address is invalid
     */
    public TidemarkClientBuilder servers(String... addresses) {
        return servers(Stream.of(addresses)
                .flatMap(list -> Stream.of(list.split("[,;]")))
                .map(String::strip)
                .map(ServerAddress::parse)
                .toArray(ServerAddress[]::new));
    }

    /** As {@link #servers(String...)}. */
    public TidemarkClientBuilder servers(ServerAddress... addresses) {
        servers.addAll(List.of(addresses));
        return this;
    }

    /**
     * Sets the broker that {@link TidemarkClient#key}, {@link TidemarkClient#delete} and
     * {@link TidemarkClient#cloneGroup} use unless another is given. Default: "", the cluster's default broker.
     */
    public TidemarkClientBuilder brokerName(String name) {
        brokerName = name;
        return this;
    }

    /**
     * Sets the total time limit of a request, including retries; for a paginated read, the limit per page. Default: 5
     * s. A node responds within 3 s even when it is unavailable, so a shorter deadline turns some definite errors into
     * {@link OutcomeUnknownException}s.
     */
    public TidemarkClientBuilder deadline(Duration value) {
        deadline = value;
        return this;
    }

    /** Sets the timeout for connecting to one server. Default: 2 s. The next server is tried long before that. */
    public TidemarkClientBuilder connectTimeout(Duration value) {
        connectTimeout = value;
        return this;
    }

    /**
     * Sets how long a node may send nothing while requests are pending, before the client drops its connection. Halfway
     * through, the client sends a status request, to which a live node responds at once. Default: 2 s.
     */
    public TidemarkClientBuilder silenceMax(Duration value) {
        silenceMax = value;
        return this;
    }

    /**
     * Sets the timeout for one response from a live node. After it, a read is retried and a commit's outcome is
     * unknown. Default: 3.5 s, because a node responds within 3 s.
     */
    public TidemarkClientBuilder answerWait(Duration value) {
        answerWait = value;
        return this;
    }

    /**
     * Sets how long a position's next offset is kept off other connections after a commit with an unknown outcome. The
     * wait keeps the old commit from being applied after the new one and moving the position back. Default: 3 s, within
     * which every running node has processed what it received.
     *
     * <p>A node that was paused for longer can still apply an old offset late. A longer time covers longer pauses; 0
     * accepts that risk in exchange for shorter gaps between commits.
     */
    public TidemarkClientBuilder settleTime(Duration value) {
        settleTime = value;
        return this;
    }

    /**
     * Sets whether a commit with an unknown outcome is retried until its deadline, with the newest offsets of its
     * positions, instead of failing with an {@link OutcomeUnknownException}. Use it only if this client is the sole
     * writer of its positions, as a consumer is: a retry overwrites any commit that another client made meanwhile.
     * Default: off.
     */
    public TidemarkClientBuilder resendUnknown(boolean value) {
        resendUnknown = value;
        return this;
    }

    /**
     * Sets the maximum number of positions in all unfinished requests. At the limit, blocking methods wait up to their
     * deadline, and asynchronous methods fail with a {@link BusyException}. Default: 262,144.
     */
    public TidemarkClientBuilder waitingPositionsMax(int value) {
        waitingPositionsMax = value;
        return this;
    }

    /** Sets the maximum number of commit frames in flight. At the limit, new commits are batched. Default: 4. */
    public TidemarkClientBuilder batchesUnderWayMax(int value) {
        batchesUnderWayMax = value;
        return this;
    }

    /**
     * Enables TLS. Default: off.
     *
     * @throws IllegalArgumentException if a file is unusable; the message names the file and the problem
     */
    public TidemarkClientBuilder tls(TlsOptions options) {
        tls = ClientTls.load(options);
        return this;
    }

    /** Signs each request with an account. By default requests are unsigned, and nodes with accounts reject them. */
    public TidemarkClientBuilder credentials(Credentials account) {
        credentials = account;
        return this;
    }

    /**
     * Creates the client, which connects on its first request.
     *
     * @throws IllegalArgumentException if an option is invalid; the message names it
     */
    public TidemarkClient build() {
        return build(new HostNames());
    }

    TidemarkClient build(HostNames names) {
        ClientOptions options = new ClientOptions(
                servers,
                brokerName,
                deadline,
                connectTimeout,
                silenceMax,
                answerWait,
                settleTime,
                resendUnknown,
                waitingPositionsMax,
                batchesUnderWayMax,
                tls,
                credentials);
        return new TidemarkClient(options, names);
    }
}
