package io.tidemark.dist.container;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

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
import java.util.stream.IntStream;

/**
 * The load of scripts/dev/test-chart, which runs in a pod with the command line's variables. Each of its commits creates a
 * position, so no later commit can hide a lost one. For each line of input, it reads back all acknowledged commits and
 * prints a report in JSON. The report's failures and longest gap are those since the previous report.
 */
final class CheckedLoad {

    private static final int COMMITS_BETWEEN_CHECKS_MIN = 20;
    private static final int PAUSE_MILLIS = 50;

    private final TidemarkClient client;
    private final List<Position> acknowledged = new ArrayList<>();
    private int attempts;

    private CheckedLoad(TidemarkClient client) {
        this.client = client;
    }

    public static void main(String[] arguments) throws Exception {
        TlsOptions tls = TlsOptions.trusting(file("TIDEMARK_TLS_CA"));
        if (System.getenv("TIDEMARK_TLS_CERT") != null) {
            tls = tls.withCertificate(file("TIDEMARK_TLS_CERT"), file("TIDEMARK_TLS_KEY"));
        }
        try (TidemarkClient client = TidemarkClient.builder()
                .servers(variable("TIDEMARK_SERVERS").split(",", -1))
                .tls(tls)
                .credentials(Credentials.read(variable("TIDEMARK_ACCESS_KEY"), file("TIDEMARK_SECRET_KEY_FILE")))
                .build()) {
            new CheckedLoad(client).run(new BufferedReader(new InputStreamReader(System.in, UTF_8)));
        }
    }

    private void run(BufferedReader input) throws IOException, InterruptedException, TidemarkException {
        while (true) {
            int failed = 0;
            long gapNanosMax = 0;
            int goal = acknowledged.size() + COMMITS_BETWEEN_CHECKS_MIN;
            while (acknowledged.size() < goal || !input.ready()) {
                long began = System.nanoTime();
                while (!commit()) {
                    failed++;
                }
                gapNanosMax = Math.max(gapNanosMax, System.nanoTime() - began);
            }
            System.out.printf(
                    "{\"check\":\"%s\",\"acknowledged\":%d,\"lost\":%d,\"failed\":%d,\"gapMillisMax\":%d}%n",
                    input.readLine(), acknowledged.size(), countLost(), failed, NANOSECONDS.toMillis(gapNanosMax));
        }
    }

    /** Returns whether the commit was acknowledged. */
    private boolean commit() throws InterruptedException {
        Thread.sleep(PAUSE_MILLIS);
        attempts++;
        Position position = new Position(PositionKey.of("", "topic" + attempts, "load", 0), attempts);
        try {
            client.commit(position);
            acknowledged.add(position);
            return true;
        } catch (TidemarkException e) {
            System.out.println("not acknowledged: " + e);
            return false;
        }
    }

    private long countLost() throws TidemarkException {
        List<Optional<Long>> stored = client.fetchAll(
                        acknowledged.stream().map(Position::key).toList())
                .offsets();
        return IntStream.range(0, acknowledged.size())
                .filter(i ->
                        !stored.get(i).equals(Optional.of(acknowledged.get(i).offset())))
                .count();
    }

    private static Path file(String variable) {
        return Path.of(variable(variable));
    }

    private static String variable(String name) {
        return Objects.requireNonNull(System.getenv(name), name);
    }
}
