package io.tidemark.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A class loads its resources from its own package. If it moves without them, only a slow scenario would notice. */
class ResourcesTest {

    private static final Path RESOURCES = Path.of("src/main/resources");
    private static final Path SOURCES = Path.of("src/main/java");

    @Test
    void eachResourceIsInThePackageOfAClassThatNamesIt() throws IOException {
        List<Path> resources;
        try (Stream<Path> files = Files.walk(RESOURCES.resolve("io"))) {
            resources = files.filter(Files::isRegularFile).toList();
        }
        assertThat(resources).isNotEmpty();

        List<Path> misplaced = new ArrayList<>();
        for (Path resource : resources) {
            Path sources = SOURCES.resolve(RESOURCES.relativize(resource)).getParent();
            String name = resource.getFileName().toString().replace(".java.txt", "");
            if (!anySourceContains(sources, '"' + name + '"')) {
                misplaced.add(resource);
            }
        }
        assertThat(misplaced).isEmpty();
    }

    private static boolean anySourceContains(Path directory, String text) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path source : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(source).contains(text)) {
                    return true;
                }
            }
        }
        return false;
    }
}
