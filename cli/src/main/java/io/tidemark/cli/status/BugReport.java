package io.tidemark.cli.status;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tidemark.advice.SiteReport;
import io.tidemark.cli.connect.Servers;
import io.tidemark.client.GroupLag;
import io.tidemark.client.HistoryQuery;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.version.BuildVersion;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The file of {@code tidemark status --bug-report}. It has only what the nodes tell any account that may read, so no secret. It is for
 * people, and its fields may change.
 *
 * @param details the queues of the worst groups, the brokers' claims, and the latest changes; or why a part could not be read
 */
record BugReport(
        String time,
        String commandLine,
        StatusText.Document status,
        @Nullable SiteReport report,
        List<String> details) {

    private static final int GROUPS_MAX = 100;
    private static final int DESCRIBED_MAX = 5;
    private static final int LINES_MAX = 200;

    private interface Part {
        Stream<?> read() throws TidemarkException;
    }

    static byte[] of(SiteStatus status, Servers servers) throws IOException {
        List<String> details = new ArrayList<>();
        if (status.cluster().hasLeader()) {
            try (TidemarkClient client = servers.client()) {
                add(
                        details,
                        () -> Stream.concat(
                                client.listBrokers().brokers().stream(), client.listObservingBrokers().stream()));
                for (GroupLag group : status.groups()
                        .subList(0, Math.min(DESCRIBED_MAX, status.groups().size()))) {
                    add(
                            details,
                            () -> client.lag().group(group.summary().group()).stream()
                                    .flatMap(found -> Stream.of(
                                                    List.of(found.group()), found.nextSteps(), found.positions())
                                            .flatMap(List::stream)));
                }
                add(
                        details,
                        () -> client.history().events(HistoryQuery.ofAllGroups().limit(LINES_MAX)).items().stream());
            }
        }
        String commandLine =
                BuildVersion.CURRENT + " on Java " + Runtime.version() + ", " + System.getProperty("os.name") + " "
                        + System.getProperty("os.version") + " " + System.getProperty("os.arch");
        return new JsonMapper()
                .writerWithDefaultPrettyPrinter()
                .writeValueAsBytes(new BugReport(
                        Instant.now().toString(),
                        commandLine,
                        StatusText.Document.of(status, GROUPS_MAX),
                        status.report(),
                        details));
    }

    private static void add(List<String> details, Part part) {
        try {
            part.read().limit(LINES_MAX).forEach(line -> details.add(line.toString()));
        } catch (TidemarkException e) {
            details.add("not read: " + e.getMessage());
        }
    }
}
