package io.tidemark.cli.connect;

import io.tidemark.advice.spelling.ShellWord;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.exit.FileFailure;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.ClusterStatus;
import io.tidemark.client.ClusterSurvey;
import io.tidemark.client.Credentials;
import io.tidemark.client.NodeReport;
import io.tidemark.client.ServerAddress;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkClientBuilder;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.TlsOptions;
import io.tidemark.client.UnavailableException;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.NodeStatusBody;
import io.tidemark.core.tls.PemException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Help;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The connection options of a command. Creates clients, and finds an available node or the leader. */
public final class Servers {

    private static final String ANSWER_TIMEOUT = "--answer-timeout";
    private static final Duration SILENCE_MIN = Duration.ofSeconds(2);

    @Option(
            names = EnvironmentDefaults.SERVER_OPTION,
            required = true,
            paramLabel = "HOST:PORT[,HOST:PORT...]",
            converter = NamedServer.Converter.class,
            description = {
                "Nodes to contact, in this order, separated by ',' or ';'. Each may be NAME=HOST:PORT.",
                "Default: " + EnvironmentDefaults.SERVERS_VARIABLE + ", else " + EnvironmentDefaults.LOCAL_NODE + "."
            })
    private List<NamedServer.Several> given = List.of();

    @Option(
            names = ANSWER_TIMEOUT,
            defaultValue = "5",
            paramLabel = "SECONDS",
            converter = SecondsConverter.class,
            description = "Timeout for one response (default: ${DEFAULT-VALUE}). A node responds within 3 s.")
    private Duration answerTimeout = Duration.ZERO;

    @Mixin
    private final TlsArguments tls = new TlsArguments();

    @Mixin
    private final AccountArguments account = new AccountArguments();

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command = CommandSpec.create();

    private final Set<String> checkedBrokers = new HashSet<>();

    private List<NamedServer> servers() {
        return given.stream().flatMap(several -> several.servers().stream()).toList();
    }

    public List<ServerAddress> addresses() {
        return servers().stream().map(NamedServer::address).toList();
    }

    /** Returns a node's display name: the name it reported, else its name in {@code --server}, else its address. */
    public String nameOf(NodeReport node) {
        return node.status()
                .map(NodeStatusBody::name)
                .or(() -> givenName(node.address()))
                .orElseGet(() -> node.address().toString());
    }

    private Optional<String> givenName(ServerAddress address) {
        return servers().stream()
                .filter(server -> server.address().equals(address))
                .flatMap(server -> server.name().stream())
                .findFirst();
    }

    /** Creates a client of the cluster. The caller must close it. */
    public TidemarkClient client() {
        return client(addresses());
    }

    /** Creates a client of only some nodes. The caller must close it. */
    public TidemarkClient client(List<ServerAddress> addresses) {
        // Two fifths, as in the client's defaults: this leaves time to try another node after an unresponsive one.
        return client(
                addresses,
                Collections.max(
                        List.of(SILENCE_MIN, answerTimeout.multipliedBy(2).dividedBy(5))));
    }

    /** Asks all nodes for their status, and waits for a slow one as long as {@code --answer-timeout} allows. */
    public ClusterStatus clusterStatus() throws TidemarkException {
        return clusterSurvey().report().status();
    }

    /** As {@link #clusterStatus}, with the version or the kind of failure of each node. */
    public ClusterSurvey clusterSurvey() throws TidemarkException {
        // A status request times out after half of silenceMax at the earliest.
        try (TidemarkClient client = client(addresses(), answerTimeout.multipliedBy(2))) {
            return client.clusterSurvey(true);
        }
    }

    /** Returns whether the user has named the nodes, in an option or in the environment. */
    public boolean areNamed(Terminal terminal) {
        return command.commandLine().getParseResult().hasMatchedOption(EnvironmentDefaults.SERVER_OPTION)
                || !terminal.environment()
                        .getOrDefault(EnvironmentDefaults.SERVERS_VARIABLE, "")
                        .isBlank();
    }

    /** Lists a command's own options for its help, and then those of the connection. */
    public static String optionList(Help help) {
        Map<Boolean, List<OptionSpec>> options = help.commandSpec().options().stream()
                .filter(option -> !option.hidden())
                .collect(Collectors.partitioningBy(option -> isOfConnection(option.longestName())
                        || option.longestName().equals(ANSWER_TIMEOUT)));
        List<OptionSpec> connection = options.getOrDefault(true, List.of());
        return help.optionListExcludingGroups(options.getOrDefault(false, List.of()))
                + help.optionListGroupSections()
                + (connection.isEmpty()
                        ? ""
                        : help.createHeading("%nConnection options:%n") + help.optionListExcludingGroups(connection));
    }

    private static boolean isOfConnection(String option) {
        return option.equals(EnvironmentDefaults.SERVER_OPTION)
                || TlsArguments.VARIABLES.containsKey(option)
                || AccountArguments.VARIABLES.containsKey(option);
    }

    /** Returns the timeout for one response. */
    public Duration answerTimeout() {
        return answerTimeout;
    }

    /** Returns a shell command that reaches the same cluster: it repeats the connection options that the user typed. */
    public String command(String... words) {
        List<String> line = new ArrayList<>(List.of("tidemark"));
        line.addAll(List.of(words));
        for (OptionSpec option : command.commandLine().getParseResult().matchedOptionsSet()) {
            String name = option.longestName();
            if (isOfConnection(name)) {
                for (String value : option.originalStringValues()) {
                    line.addAll(option.arity().max() == 0 ? List.of(name) : List.of(name, value));
                }
            }
        }
        return line.stream().map(ShellWord::quoted).collect(Collectors.joining(" "));
    }

    /** Returns a next step's text, followed by its command for a shell, if it has one. */
    public String step(String text, List<String> words) {
        if (words.isEmpty()) {
            return text;
        } else if (words.get(0).equals("tidemark")) {
            return text + " " + command(words.stream().skip(1).toArray(String[]::new));
        }
        return text + " sh bin/" + words.stream().map(ShellWord::quoted).collect(Collectors.joining(" "))
                + " -n \"${NAMESRV_ADDR:?}\"";
    }

    private TidemarkClient client(List<ServerAddress> addresses, Duration silenceMax) {
        TidemarkClientBuilder client = TidemarkClient.builder()
                .servers(addresses.toArray(ServerAddress[]::new))
                .deadline(answerTimeout)
                .answerWait(answerTimeout)
                .connectTimeout(silenceMax)
                .silenceMax(silenceMax);
        tls().ifPresent(client::tls);
        credentials().ifPresent(client::credentials);
        return client.build();
    }

    private Optional<TlsOptions> tls() {
        try {
            return tls.options();
        } catch (PemException e) {
            throw new ParameterException(command.commandLine(), e.getMessage(), e);
        }
    }

    private Optional<Credentials> credentials() {
        try {
            return account.credentials(this::warn);
        } catch (IOException e) {
            throw new ParameterException(command.commandLine(), FileFailure.describe(e), e);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), e.getMessage(), e);
        }
    }

    /** Queries the name of the cluster's default broker. */
    public DefaultBroker defaultBroker() throws TidemarkException, CommandFailedException {
        NodeSearch search = search();
        NodeSearch.Found node = search.next().orElseThrow(() -> allFailed(search.failures()));
        return new DefaultBroker(node.status().brokerName());
    }

    /**
     * Returns a broker's name as position keys store it, and warns once if that broker is unknown. An empty argument is
     * returned without a request.
     */
    public Optional<String> brokerInPositions(Optional<String> called)
            throws TidemarkException, CommandFailedException {
        if (called.isEmpty()) {
            return called;
        }
        if (called.get().matches(".*:[0-9]+")) {
            throw new ParameterException(
                    command.commandLine(),
                    "--broker " + called.get()
                            + " is an address, expected a broker's name. 'tidemark brokers list' shows both.");
        }
        DefaultBroker defaultBroker = defaultBroker();
        String name = RowKey.requireBroker(defaultBroker.inPositions(called.get()));
        if (!name.isEmpty() && checkedBrokers.add(name)) {
            try (TidemarkClient client = client()) {
                KnownBrokers.warning(client, defaultBroker, name).ifPresent(this::warn);
            }
        }
        return Optional.of(name);
    }

    /** Warns if a broker is named and unknown. */
    public void checkBroker(Optional<String> called) throws TidemarkException, CommandFailedException {
        Optional<String> unused = brokerInPositions(called);
    }

    /** Skips the check of a broker's name, which needs a leader. */
    public void trustBroker(String name) {
        checkedBrokers.add(name);
    }

    private void warn(String warning) {
        command.commandLine().getErr().println("tidemark: " + warning);
    }

    /**
     * Tries the nodes in order until one is available. An unavailable node has changed nothing. This waits for a silent
     * node, so it suits only a request that needs all nodes anyway.
     */
    public <T> T askAny(Question<T> question) throws TidemarkException, CommandFailedException {
        List<UnavailableException> failures = new ArrayList<>();
        for (NamedServer server : servers()) {
            try (TidemarkConnection connection = opener().open(server.address())) {
                return question.ask(connection);
            } catch (UnavailableException e) {
                failures.add(e);
            }
        }
        throw allFailed(failures);
    }

    /** Sends a request to the leader that the given nodes report. The leader need not be one of them. */
    public <T> T askLeader(Question<T> question) throws TidemarkException, CommandFailedException {
        List<UnavailableException> failures = new ArrayList<>();
        NodeSearch search = search();
        boolean leaderless = false;
        for (Optional<NodeSearch.Found> node = search.next(); node.isPresent(); node = search.next()) {
            try {
                Optional<TidemarkConnection> leader = search.connectToLeader(node.get());
                if (leader.isPresent()) {
                    return askLeader(leader.get(), node.get().status(), question);
                }
                leaderless = true;
            } catch (UnavailableException e) {
                failures.add(e);
            }
        }
        if (!leaderless) {
            failures.addAll(search.failures());
            throw allFailed(failures);
        }
        throw new CommandFailedException(
                ExitCode.UNAVAILABLE, "the nodes report no leader. See 'tidemark cluster status', then try again.");
    }

    /** Sends a request to the reported leader, after checking that its address belongs to the same cluster. */
    private static <T> T askLeader(TidemarkConnection connection, NodeStatusBody status, Question<T> question)
            throws TidemarkException, CommandFailedException {
        try (connection) {
            if (!connection.status().clusterId().equals(status.clusterId())) {
                throw new CommandFailedException(
                        ExitCode.UNAVAILABLE,
                        status.name() + " reports that the leader is at " + status.leaderClient()
                                + ", but the node there belongs to another cluster. Nothing was changed. Run the "
                                + "command on a host where the cluster's advertised addresses reach its nodes.");
            }
            return question.ask(connection);
        }
    }

    private static CommandFailedException allFailed(List<UnavailableException> failures) {
        CommandFailedException all = new CommandFailedException(
                ExitCode.UNAVAILABLE,
                failures.stream()
                        .map(Throwable::getMessage)
                        .collect(Collectors.joining(
                                "; ",
                                "",
                                ". Nothing was changed. Check the nodes and the leader with "
                                        + "'tidemark cluster status', then try again.")));
        failures.forEach(all::addSuppressed);
        return all;
    }

    private NodeSearch search() {
        return new NodeSearch(addresses(), opener(), answerTimeout);
    }

    private NodeSearch.Opener opener() {
        Optional<TlsOptions> tlsOptions = tls();
        Optional<Credentials> credentials = credentials();
        return address -> TidemarkConnection.open(address, answerTimeout, tlsOptions, credentials);
    }

    /** A request to run on a connection. */
    public interface Question<T> {
        T ask(TidemarkConnection connection) throws TidemarkException;
    }
}
