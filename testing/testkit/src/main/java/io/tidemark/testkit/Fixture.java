package io.tidemark.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The data that a release has stored, and its own reports on that data. testing/fixtures/README.md describes the files. */
public record Fixture(String version) {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Comparator<String> ORDER = Comparator.comparing(ModuleDescriptor.Version::parse);

    /** Returns the fixtures of a release and of all later ones, but with little {@link Effort} only the first and the last. */
    public static List<Fixture> sampleSince(String version) {
        List<Fixture> all = since(version);
        return Effort.isThorough() ? all : List.of(all.get(0), all.get(all.size() - 1));
    }

    /** Returns the fixtures of a release and of all later ones. */
    public static List<Fixture> since(String version) {
        try (Stream<Path> files = Files.list(Machine.tree().resolve("testing/fixtures"))) {
            return files.filter(Files::isDirectory)
                    .map(directory -> directory.getFileName().toString())
                    .filter(name -> ORDER.compare(name, version) >= 0)
                    .sorted(ORDER)
                    .map(Fixture::new)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public boolean isSince(String other) {
        return ORDER.compare(version, other) >= 0;
    }

    public Path file(String name) {
        return Machine.tree().resolve("testing/fixtures").resolve(version).resolve(name);
    }

    /** Unpacks an archive into a directory, with the files' times. */
    public void unpack(String archive, Path directory) throws IOException {
        Files.createDirectories(directory);
        EndedProgram.in(directory, List.of("tar", "-xzf", file(archive).toString()))
                .requireSuccess();
    }

    public JsonNode backup() throws IOException {
        return JSON.readTree(file("backup.json").toFile());
    }

    /** Returns the {@code tidemark} commands in a file of reports, each with the rows that the release printed. */
    public Map<String, List<JsonNode>> reports(String name) throws IOException {
        Map<String, List<JsonNode>> reports = new LinkedHashMap<>();
        List<JsonNode> rows = new ArrayList<>();
        for (String line : Files.readAllLines(file(name))) {
            if (line.startsWith("$ ")) {
                rows = new ArrayList<>();
                reports.put(line.substring(2), rows);
            } else {
                rows.add(JSON.readTree(line));
            }
        }
        return reports;
    }

    @Override
    public String toString() {
        return version;
    }
}
