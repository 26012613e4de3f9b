package io.tidemark.testkit.cluster;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A headless Chromium that shows one page, driven through chromedriver by W3C's WebDriver protocol, which is JSON over HTTP.
 */
public final class Browser implements AutoCloseable {

    /** The reason to skip a test of the web page. */
    public static final String NOT_INSTALLED = "chromedriver is not on the PATH";

    private static final String HOST = "127.0.0.1";
    private static final String PROGRAM = "chromedriver";

    /** Includes the options that keep Chromium from contacting Google's servers. */
    private static final List<String> ARGUMENTS = List.of(
            "--headless",
            "--disable-gpu",
            "--disable-quic",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
            "--window-size=1400,1000");

    private final HttpClient client = HttpClient.newHttpClient();
    private final JsonMapper json = new JsonMapper();
    private final Process driver;
    private final Path directory;
    private final String root;
    private String session = "";

    private Browser(Process driver, Path directory, int port) {
        this.driver = driver;
        this.directory = directory;
        this.root = "http://" + HOST + ":" + port;
    }

    public static boolean isInstalled() {
        return new InstalledProgram(PROGRAM).isThere();
    }

    /** Opens a browser that accepts any certificate. */
    public static Browser open() throws IOException {
        return open(Optional.empty());
    }

    /** Opens a browser that verifies certificates, and also trusts the CAs in the NSS database of a home directory. */
    public static Browser openVerifying(Path home) throws IOException {
        return open(Optional.of(home));
    }

    private static Browser open(Optional<Path> home) throws IOException {
        int port = new FreePorts().next(HOST);
        // Chromium leaves files behind, and creates a Unix socket whose path must be short.
        Path directory = Files.createTempDirectory(Path.of("/tmp"), "browser");
        ProcessBuilder command = new ProcessBuilder(PROGRAM, "--port=" + port)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD); // its responses report the errors
        command.environment().put("TMPDIR", directory.toString());
        command.environment().put("HOME", home.orElse(directory).toString());
        command.environment().remove("XDG_DATA_HOME"); // would move the NSS database out of HOME
        Browser browser = new Browser(command.start(), directory, port);
        try {
            browser.begin(home.isEmpty());
        } catch (IOException | RuntimeException | Error e) {
            browser.close();
            throw e;
        }
        return browser;
    }

    private void begin(boolean acceptAnyCertificate) throws IOException {
        await("chromedriver listens")
                .atMost(ClusterNode.PATIENCE)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> ask("GET", "/status", Map.of()).get("ready").asBoolean());
        List<String> arguments = new ArrayList<>(ARGUMENTS);
        if ("root".equals(System.getProperty("user.name"))) {
            arguments.add("--no-sandbox"); // it does not start as root otherwise
        }
        Map<String, ?> options =
                Map.of("acceptInsecureCerts", acceptAnyCertificate, "goog:chromeOptions", Map.of("args", arguments));
        session = "/session/"
                + ask("POST", "/session", Map.of("capabilities", Map.of("alwaysMatch", options)))
                        .get("sessionId")
                        .asText();
    }

    /** Opens a page and waits until it has loaded. */
    public void show(URI page) throws IOException {
        ask("POST", session + "/url", Map.of("url", page.toString()));
    }

    /** Runs the body of an asynchronous JavaScript function, and returns its result. */
    public JsonNode evaluate(String body, Object... arguments) throws IOException {
        String script = "return (async function () {" + body + "}).apply(null, arguments)";
        return ask("POST", session + "/execute/sync", Map.of("script", script, "args", arguments));
    }

    /**
     * Emulates another device from now on.
     *
     * @param width in CSS pixels; 0 for that of the window
     * @param colours the preferred scheme, "light" or "dark"
     */
    public void emulate(int width, String colours) throws IOException {
        devTools(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", 0, "deviceScaleFactor", 0, "mobile", false));
        devTools(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", colours))));
    }

    private void devTools(String command, Map<String, ?> parameters) throws IOException {
        ask("POST", session + "/goog/cdp/execute", Map.of("cmd", command, "params", parameters));
    }

    /** Presses keys one after the other, wherever the focus is. */
    public void type(String keys) throws IOException {
        List<Map<String, String>> actions = keys.codePoints()
                .mapToObj(Character::toString)
                .flatMap(key ->
                        Stream.of(Map.of("type", "keyDown", "value", key), Map.of("type", "keyUp", "value", key)))
                .toList();
        Map<String, ?> keyboard = Map.of("type", "key", "id", "keyboard", "actions", actions);
        ask("POST", session + "/actions", Map.of("actions", List.of(keyboard)));
    }

    /** Returns the visible text of the element that a selector matches. */
    public String text(String selector) throws IOException {
        return evaluate("return document.querySelector(arguments[0]).innerText", selector)
                .asText();
    }

    /** Waits until an element exists and its text contains {@code expected}. */
    public void awaitText(String selector, String expected) {
        String script = "return document.querySelector(arguments[0])?.innerText ?? null";
        await(selector + " shows '" + expected + "'")
                .atMost(ClusterNode.PATIENCE)
                .until(
                        () -> evaluate(script, selector),
                        text -> text.isTextual() && text.asText().contains(expected));
    }

    /** Saves the visible part of the page as a PNG file. */
    public void saveScreenshot(Path file) throws IOException {
        Files.write(
                file,
                Base64.getDecoder()
                        .decode(ask("GET", session + "/screenshot", Map.of()).asText()));
    }

    private JsonNode ask(String method, String path, Map<String, ?> body) throws IOException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(root + path))
                .method(
                        method,
                        method.equals("POST")
                                ? BodyPublishers.ofByteArray(json.writeValueAsBytes(body))
                                : BodyPublishers.noBody())
                .build();
        JsonNode value;
        try {
            value = json.readTree(client.send(request, BodyHandlers.ofString()).body())
                    .get("value");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for the browser", e);
        }
        if (value.hasNonNull("error")) {
            throw new IllegalStateException(method + " " + path + " failed: " + value.get("message"));
        }
        return value;
    }

    /** Ends the browser, and chromedriver with it. */
    @Override
    public void close() throws IOException {
        List<ProcessHandle> processes = driver.descendants().toList();
        try {
            if (!session.isEmpty()) {
                ask("DELETE", session, Map.of());
            }
        } finally {
            driver.destroy();
            driver.onExit().join();
            processes.forEach(ProcessHandle::destroyForcibly);
            processes.forEach(process -> process.onExit().join());
            ClusterNode.deleteTree(directory);
        }
    }
}
