package io.tidemark.server.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * Serves the web page at {@code /} and its files under {@code /page/}. The files come from the resource folder
 * {@code page} next to this class, and from the WebJar of uPlot, which draws the charts.
 */
public final class PageResources {

    /** Content types by file extension. No other files are served. */
    private static final Map<String, String> CONTENT_TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "svg", "image/svg+xml");

    private final String charts;

    private PageResources(String charts) {
        this.charts = charts;
    }

    /** Returns the page and its files by path. */
    public static Map<String, HttpResource> all() {
        PageResources resources = new PageResources("/META-INF/resources/webjars/uplot/" + uPlotVersion() + "/dist/");
        return Map.of(
                "/", (request, reply) -> resources.file("index.html", reply),
                "/page/", (request, reply) -> resources.file(request.name(), reply));
    }

    /** Reads uPlot's version, which is part of the WebJar's folder name, so that only pom.xml has to state it. */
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

    /** @param name the last segment of the path, so it contains no '/' */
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
