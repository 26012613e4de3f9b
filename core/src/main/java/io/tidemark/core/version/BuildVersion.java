package io.tidemark.core.version;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Properties;

/** The version in the root {@code pom.xml}, which the build writes into a resource. */
public final class BuildVersion {

    private static final String RESOURCE = "version.properties";

    /** The version, such as {@code 1.2.0} or {@code 1.3.0-SNAPSHOT}. */
    public static final String CURRENT = read();

    private BuildVersion() {}

    private static String read() {
        try (InputStream in = BuildVersion.class.getResourceAsStream(RESOURCE)) {
            Properties properties = new Properties();
            properties.load(Objects.requireNonNull(in, "the jar of tidemark-core lacks " + RESOURCE));
            return Objects.requireNonNull(properties.getProperty("version"), RESOURCE + " has no version");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + RESOURCE, e);
        }
    }
}
