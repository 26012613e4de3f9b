package io.tidemark.broker.installer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** RocketMQ's directory, which several brokers may share. */
final class RocketMqHome {
    final Path directory;
    final Path lib;
    final Path secret;
    final Path trust;

    /** Lists the settings files that use the jar. Those inside the directory are relative, because it may be copied. */
    private final Path usedBy;

    RocketMqHome(Path directory) {
        this.directory = directory;
        lib = directory.resolve("lib");
        secret = directory.resolve("conf/tidemark/secret");
        trust = secret.resolveSibling("ca.crt");
        usedBy = secret.resolveSibling("used-by");
    }

    boolean lists(Path conf) throws IOException {
        return listed().stream().anyMatch(name -> isSame(name, conf));
    }

    /** Returns the raw names of the other settings files that still use the jar, or that cannot be read. */
    List<String> otherUsers(Path conf) throws IOException {
        List<String> others = listed();
        others.removeIf(name -> isSame(name, conf) || !mayUseJar(name));
        return others;
    }

    private List<String> listed() throws IOException {
        List<String> names = new ArrayList<>();
        if (Files.exists(usedBy)) {
            String raw = Lines.readRaw(usedBy);
            if (raw.indexOf('\0') >= 0) {
                throw new IOException(usedBy + " is UTF-16 or binary; save it as UTF-8");
            }
            for (String line : Lines.of(raw)) {
                String name = line.replace("\357\273\277", "").trim();
                if (!name.isEmpty()) {
                    names.add(name);
                }
            }
        }
        return names;
    }

    private boolean isSame(String name, Path conf) {
        try {
            return Files.isSameFile(directory.resolve(Lines.decode(name)), conf);
        } catch (IOException | InvalidPathException e) {
            return false;
        }
    }

    private boolean mayUseJar(String name) {
        try {
            return !BrokerConf.read(directory.resolve(Lines.decode(name)))
                    .ofPlugin()
                    .servers()
                    .isEmpty();
        } catch (NoSuchFileException e) {
            // Java cannot open a name that is not UTF-8, so that file may well exist.
            return !Lines.isUtf8(name);
        } catch (IOException | InvalidPathException | Refusal e) {
            return true;
        }
    }
}
