package io.tidemark.bench.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeersResultsTest {

    @TempDir
    Path directory;

    private final PeersResults results = new PeersResults(
                    "scripts/dev/peers", "abc", "2 processors", "today", List.of())
            .with(row("Tidemark x", "", 300, 100, 200))
            .with(row("Theirs", "", 50, 100, 40))
            .with(new PeersResults.Row("Absent", "nowhere", "no jar", List.of()));

    @Test
    void reportsMedianOfRoundsAndTidemarksSpeedup() throws IOException {
        String page = Files.readString(results.write(directory));

        assertThat(page)
                .contains("| Tidemark x | somewhere | 200 (1.00, 2.0) |", "| Theirs | somewhere | 50 (1.00, 2.0) |")
                .contains("| Theirs | 5.00 (1.00 to 6.00), p50 1.00 | - |")
                .contains("Absent: no jar");
    }

    @Test
    void medianOfTwoRoundsIsTheWorseOneForTidemark() throws IOException {
        PeersResults two = new PeersResults(
                "scripts/dev/peers",
                "abc",
                "2 processors",
                "today",
                List.of(row("Tidemark x", "", 300, 100), row("Theirs", "", 50, 50)));

        assertThat(Files.readString(two.write(directory)))
                .contains("| Tidemark x | somewhere | 100 (", "| Theirs | 2.00 (2.00 to 6.00)");
    }

    @Test
    void reportsTheWorkloadsThatOnlyTidemarkTakes() throws IOException {
        PeersResults.Round round = new PeersResults.Round(
                Map.of("cold 8 x 64", new Speed(110, 1, 2), "plug-in 8 x 1024", new Speed(200, 3, 4)));
        PeersResults ours = PeersResults.endingNow("scripts/dev/peers", "abc", "2 processors")
                .with(new PeersResults.Row("Tidemark x", "somewhere", "", List.of(round)));

        assertThat(Files.readAllLines(ours.write(directory)))
                .anyMatch(line -> line.startsWith("| cold 8 x 64 |") && line.endsWith("| 110 (1.00, 2.0) |"))
                .anyMatch(line -> line.startsWith("| plug-in 8 x 1024 |") && line.endsWith("| 200 (3.00, 4.0) |"));
    }

    @Test
    void writesEveryRoundToJson() throws IOException {
        var unused = results.write(directory);

        assertThat(new ObjectMapper()
                        .readTree(directory.resolve("peers.json").toFile())
                        .at("/rows/0/rounds/1/speeds/1 x 1/perSecond")
                        .asDouble())
                .isEqualTo(100);
    }

    @Test
    void drawsEverySystemInEachPanel() throws IOException {
        var unused = results.write(directory);

        assertThat(Files.readString(directory.resolve("peers.svg")).split(">Theirs<", -1))
                .hasSize(Work.WARM.size() + 1);
    }

    @Test
    void speedSurvivesARoundTrip() {
        Speed speed = new Speed(1234.5, 0.25, 17);

        assertThat(Speed.parse(speed.toLine())).isEqualTo(speed);
        assertThatThrownBy(() -> Speed.parse("SPEED 1")).hasMessageContaining("SPEED 1");
    }

    private static PeersResults.Row row(String title, String skipped, double... perSecond) {
        return new PeersResults.Row(
                title,
                "somewhere",
                skipped,
                Arrays.stream(perSecond)
                        .mapToObj(some ->
                                new PeersResults.Round(Map.of(Work.WARM.get(0).title(), new Speed(some, 1, 2))))
                        .toList());
    }
}
