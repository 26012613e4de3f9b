package io.tidemark.broker.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;

/** A small text file that a setting names. Its errors name the setting and the file, never the content. */
final class SettingFile {
    static final int BYTES_MAX = 4 << 20;

    private final String setting;
    private final Path path;

    private SettingFile(String setting, Path path) {
        this.setting = setting;
        this.path = path;
    }

    /** Returns the setting's file, or null if the setting is not set. */
    static @Nullable SettingFile of(SettingValues values, PluginSetting setting) {
        Path path = values.path(setting);
        return path == null ? null : new SettingFile(values.name(setting), path);
    }

    /** Reads the file's current content. */
    String read() throws IOException {
        try {
            BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
            if (file.isOther()) {
                // A pipe or a device could block the broker's start.
                throw new IOException("it is not a regular file");
            }
            if (file.size() <= BYTES_MAX) {
                return decode(Files.readAllBytes(path));
            }
        } catch (NoSuchFileException e) {
            throw problem("no such file; correct the path", e);
        } catch (AccessDeniedException e) {
            throw problem("permission denied; let the broker's user read the file", e);
        } catch (IOException e) {
            throw problem("cannot read the file (" + e.getMessage() + "); correct the path", e);
        }
        throw problem("the file is larger than " + (BYTES_MAX >> 20) + " MiB; correct the path", null);
    }

    /** Decodes UTF-8, without byte order marks. */
    static String decode(byte[] bytes) {
        return new String(bytes, UTF_8).replace("\uFEFF", "");
    }

    IOException problem(String problem, @Nullable Throwable cause) {
        return new IOException(this + ": " + problem, cause);
    }

    @Override
    public String toString() {
        return setting + "=" + path;
    }
}
