package io.tidemark.server.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * The web page at {@code /}, and its files below {@code /page/}: those in the folder {@code page} beside this class, and
 * those of uPlot, which draws its charts, as they lie in the WebJar.
 */
public final class PageResources {

    /** By how a file's name ends. No other file is shown. */
    private static final Map<String, String> CONTENT_TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "svg", "image/svg+xml");

    private final String charts;

    private PageResources(String charts) {
        this.charts = charts;
    }

    /** The page and its files, by their paths. */
    public static Map<String, HttpResource> all() {
        PageResources resources = new PageResources("/META-INF/resources/webjars/uplot/" + uPlotVersion() + "/dist/");
        return Map.of(
                "/", (request, reply) -> resources.file("index.html", reply),
                "/page/", (request, reply) -> resources.file(request.name(), reply));
    }

    /** The folder in a WebJar is named after its version, which only the pom.xml should have to know. */
    private static String uPlotVersion() {
        String file = "/META-INF/maven/org.webjars.npm/uplot/pom.properties";
        try (InputStream in = PageResources.class.getResourceAsStream(file)) {
            if (in == null) {
                throw new IllegalStateException("uplot's WebJar is not on the class path: there is no " + file);
            }
            Properties properties = new Properties();
            properties.load(in);
            return Objects.requireNonNull(properties.getProperty("version"), file + " has no version property");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    /** @param name without a '/', since it is what stands behind the last one of a path */
    private void file(String name, HttpReply reply) throws IOException {
        String contentType = CONTENT_TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        try (InputStream file = contentType == null ? null : open(name)) {
            if (contentType == null || file == null) {
                reply.error(404, "the page has no such file");
            } else {
                reply.send(200, contentType, file.readAllBytes());
            }
        }
    }

    private @Nullable InputStream open(String name) {
        InputStream own = PageResources.class.getResourceAsStream("page/" + name);
        return own != null ? own : PageResources.class.getResourceAsStream(charts + name);
    }
}
