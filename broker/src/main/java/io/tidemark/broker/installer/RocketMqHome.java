package io.tidemark.broker.installer;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** RocketMQ's directory, which several brokers may share. */
final class RocketMqHome {
    final Path directory;
    final Path lib;
    final Path secret;

    RocketMqHome(Path directory) {
        this.directory = directory;
        lib = directory.resolve("lib");
        secret = directory.resolve("conf/tidemark/secret");
    }

    boolean hasPlugin() throws IOException {
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(lib, "tidemark-broker*.jar")) {
            return jars.iterator().hasNext();
        }
    }
}
