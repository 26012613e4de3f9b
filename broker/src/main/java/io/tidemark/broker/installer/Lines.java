package io.tidemark.broker.installer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.broker.settings.WrittenSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a file of any ASCII-based encoding without loss. In raw text, each character stands for one byte. */
final class Lines {
    private static final Pattern LINE = Pattern.compile("[^\r\n]*(\r\n|\r|\n)|[^\r\n]+");

    private Lines() {}

    static String readRaw(Path file) throws IOException {
        return new String(Files.readAllBytes(file), ISO_8859_1);
    }

    /** Returns the lines with their terminators. */
    static List<String> of(String raw) {
        List<String> lines = new ArrayList<>();
        Matcher line = LINE.matcher(raw);
        while (line.find()) {
            lines.add(line.group());
        }
        return lines;
    }

    /** Decodes raw text as the plug-in does, which also drops byte order marks. */
    static String decode(String raw) {
        return WrittenSettings.decode(raw.getBytes(ISO_8859_1));
    }

    static boolean isUtf8(String raw) {
        return new String(raw.getBytes(ISO_8859_1), UTF_8).indexOf('\uFFFD') < 0;
    }
}
