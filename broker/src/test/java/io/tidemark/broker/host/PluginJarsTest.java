package io.tidemark.broker.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.RecordedLog;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PluginJarsTest {
    private final RecordedLog log = new RecordedLog();

    @Test
    void namesBothJarsInTheOrderOfTheClassPath(@TempDir Path lib) throws IOException {
        URL[] jars = {jar(lib.resolve("new.jar")), jar(lib.resolve("old.jar"))};
        try (URLClassLoader loader = new URLClassLoader(jars, null)) {
            PluginJars.warnIfSeveral(loader, log);
        }
        assertThat(log.lines)
                .singleElement()
                .asString()
                .contains(jars[0].getPath() + ", " + jars[1].getPath() + ". ", "delete all but one");
    }

    @Test
    void oneJarInTwoClassLoadersGetsNoWarning(@TempDir Path lib) throws IOException {
        URL[] jars = {jar(lib.resolve("only.jar"))};
        try (URLClassLoader extensions = new URLClassLoader(jars, null);
                URLClassLoader application = new URLClassLoader(jars, extensions)) {
            PluginJars.warnIfSeveral(application, log);
        }
        assertThat(log.lines).isEmpty();
    }

    private static URL jar(Path file) throws IOException {
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(file))) {
            out.putNextEntry(new JarEntry(PluginJars.ENTRY_POINT));
        }
        return file.toUri().toURL();
    }
}
