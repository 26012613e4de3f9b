package io.tidemark.fuzz;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

/** The files that core's tests keep of every format, as seeds. */
public final class GoldenFiles {

    private GoldenFiles() {}

    /** The frames of RocketMQ's client, each with its length word. */
    public static List<byte[]> frames() {
        return text("remoting-frames-5.5.0.txt")
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> HexFormat.of().parseHex(line.substring(line.lastIndexOf(' ') + 1)))
                .toList();
    }

    /** A file of hex digits, as bytes. */
    public static byte[] hex(String name) {
        return HexFormat.of().parseHex(text(name).replace("\n", ""));
    }

    public static String text(String name) {
        try (InputStream in = Objects.requireNonNull(GoldenFiles.class.getResourceAsStream("/golden/" + name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
