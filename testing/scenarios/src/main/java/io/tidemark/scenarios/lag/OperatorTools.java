package io.tidemark.scenarios.lag;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.testkit.Machine;
import io.tidemark.testkit.cluster.ClusterNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The command line and the metrics of a scenario's cluster. */
public record OperatorTools(Stage stage) {
    /** Runs {@code tidemark}, requires success, and returns its standard output. */
    public String tidemark(String... arguments) throws IOException, InterruptedException {
        return output(arguments).out();
    }

    /** As {@link #tidemark}, and returns all that an operator sees: the standard output, and then the standard error. */
    public String screen(String... arguments) throws IOException, InterruptedException {
        Output output = output(arguments);
        return output.out() + output.err();
    }

    private Output output(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.add(0, Machine.tree().resolve("scripts/tidemark").toString());
        return require(0, command.toString(), run(new ProcessBuilder(command)));
    }

    /** What a command printed. */
    public record Output(int exitCode, String out, String err) {}

    /** Runs a line as an operator would type it, in the scenario's directory and with {@code tidemark} on the path. */
    public Output shell(String line, int exitCode) throws IOException, InterruptedException {
        return require(exitCode, line, shell(line));
    }

    /** As {@link #shell(String, int)}, with any exit code. */
    public Output shell(String line) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("bash", "-o", "pipefail", "-c", line)
                .directory(stage.directory().toFile());
        builder.environment()
                .merge("PATH", Machine.tree().resolve("scripts").toString(), (path, scripts) -> scripts + ":" + path);
        return run(builder);
    }

    /** As {@link #tidemark}, with JSON output. */
    public JsonNode tidemarkJson(String... arguments) throws IOException, InterruptedException {
        return new JsonMapper()
                .readTree(tidemark(Stream.concat(Stream.of(arguments), Stream.of("--output", "json"))
                        .toArray(String[]::new)));
    }

    /** Returns the lines of a node's {@code /metrics}. */
    List<String> metrics(ClusterNode node) throws IOException {
        URI metrics = URI.create("http://" + node.httpAddress() + "/metrics");
        try (InputStream in = metrics.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
            return new String(in.readAllBytes(), UTF_8).lines().toList();
        }
    }

    private static Output require(int exitCode, String command, Output output) throws IOException {
        if (output.exitCode() != exitCode) {
            throw new IOException(command + " failed: " + output.err() + output.out());
        }
        return output;
    }

    private Output run(ProcessBuilder builder) throws IOException, InterruptedException {
        builder.environment().keySet().removeIf(name -> name.startsWith("TIDEMARK_"));
        builder.environment().put("TIDEMARK_SERVERS", stage.tidemark().servers());
        Path out = Files.createTempFile(stage.directory(), "tool", ".out");
        Path errors = Files.createTempFile(stage.directory(), "tool", ".err");
        Process process = builder.redirectOutput(out.toFile())
                .redirectError(errors.toFile())
                .start();
        try {
            if (!process.waitFor(ClusterNode.PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
                throw new IOException(
                        String.join(" ", builder.command()) + " did not end: " + Files.readString(errors));
            }
            return new Output(process.exitValue(), Files.readString(out), Files.readString(errors));
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            Files.delete(out);
            Files.delete(errors);
        }
    }
}
