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
        return run(new ProcessBuilder(command), 0);
    }

    /** What a command printed. */
    public record Output(String out, String err) {}

    /** Runs a line as an operator would type it, in the scenario's directory and with {@code tidemark} on the path. */
    public Output shell(String line, int exitCode) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("bash", "-o", "pipefail", "-c", line)
                .directory(stage.directory().toFile());
        builder.environment()
                .merge("PATH", Machine.tree().resolve("scripts").toString(), (path, scripts) -> scripts + ":" + path);
        return run(builder, exitCode);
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

    private Output run(ProcessBuilder builder, int exitCode) throws IOException, InterruptedException {
        builder.environment().keySet().removeIf(name -> name.startsWith("TIDEMARK_"));
        builder.environment().put("TIDEMARK_SERVERS", stage.tidemark().servers());
        Path out = stage.directory().resolve("tool.out");
        Path errors = stage.directory().resolve("tool.err");
        Process process = builder.redirectOutput(out.toFile())
                .redirectError(errors.toFile())
                .start();
        try {
            if (!process.waitFor(ClusterNode.PATIENCE.toSeconds(), TimeUnit.SECONDS)
                    || process.exitValue() != exitCode) {
                throw new IOException(String.join(" ", builder.command()) + " failed: " + Files.readString(errors)
                        + Files.readString(out));
            }
            return new Output(Files.readString(out), Files.readString(errors));
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
