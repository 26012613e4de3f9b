package io.tidemark.dist.container;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.client.Credentials;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.TlsOptions;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * An application that runs in a container, with the command line's variables. Each of its commits creates a position, so
 * no later commit can hide a lost one. For each line of input, it reads back all acknowledged commits and prints
 * "verified LINE". It exits with an error if one is missing.
 */
final class CheckedLoad {

    private static final int COMMITS_BETWEEN_CHECKS_MIN = 20;
    private static final int PAUSE_MILLIS = 20;

    private final TidemarkClient client;
    private final List<Position> acknowledged = new ArrayList<>();
    private int attempts;

    private CheckedLoad(TidemarkClient client) {
        this.client = client;
    }

    public static void main(String[] arguments) throws Exception {
        try (TidemarkClient client = TidemarkClient.builder()
                .servers(variable("TIDEMARK_SERVERS").split(",", -1))
                .tls(TlsOptions.trusting(file("TIDEMARK_TLS_CA"))
                        .withCertificate(file("TIDEMARK_TLS_CERT"), file("TIDEMARK_TLS_KEY")))
                .credentials(Credentials.read(variable("TIDEMARK_ACCESS_KEY"), file("TIDEMARK_SECRET_KEY_FILE")))
                .build()) {
            new CheckedLoad(client).run(new BufferedReader(new InputStreamReader(System.in, UTF_8)));
        }
    }

    private void run(BufferedReader input) throws IOException, InterruptedException {
        while (true) {
            int goal = acknowledged.size() + COMMITS_BETWEEN_CHECKS_MIN;
            while (acknowledged.size() < goal || !input.ready()) {
                commit();
                Thread.sleep(PAUSE_MILLIS);
            }
            while (!verify()) {
                Thread.sleep(PAUSE_MILLIS);
            }
            System.out.println("verified " + input.readLine() + ": " + acknowledged.size() + " of " + attempts
                    + " commits were acknowledged");
        }
    }

    private void commit() {
        attempts++;
        Position position = new Position(PositionKey.of("", "topic" + attempts, "load", 0), attempts);
        try {
            client.commit(position);
            acknowledged.add(position);
        } catch (TidemarkException e) {
            System.out.println("not acknowledged: " + e);
        }
    }

    /** Returns false if the cluster could not be read. */
    private boolean verify() {
        List<Optional<Long>> expected = acknowledged.stream()
                .map(position -> Optional.of(position.offset()))
                .toList();
        try {
            List<Optional<Long>> stored = client.fetchAll(
                            acknowledged.stream().map(Position::key).toList())
                    .offsets();
            if (!stored.equals(expected)) {
                throw new AssertionError("acknowledged " + expected + ", but read " + stored);
            }
            return true;
        } catch (TidemarkException e) {
            System.out.println("not read: " + e);
            return false;
        }
    }

    private static Path file(String variable) {
        return Path.of(variable(variable));
    }

    private static String variable(String name) {
        return Objects.requireNonNull(System.getenv(name), name);
    }
}
