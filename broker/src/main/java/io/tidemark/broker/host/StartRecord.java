package io.tidemark.broker.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.broker.sync.PluginLog;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Detects that a broker ran without the plug-in, which leaves Tidemark's offsets behind. RocketMQ writes the file {@code
 * lock} at every start, and the plug-in writes a file of its own afterwards. Thread-safe.
 */
final class StartRecord {
    private final Path record;
    private final PluginLog logger;
    private volatile boolean ranWithoutPlugin;

    /** Must be called before the broker starts its store. */
    StartRecord(Path storeDirectory, PluginLog logger) {
        this.record = storeDirectory.resolve("tidemark.started");
        this.logger = logger;
        // The lock file is created when the store is loaded, but stays empty until the first start.
        File lock = storeDirectory.resolve("lock").toFile();
        this.ranWithoutPlugin =
                lock.length() > 0 && lock.lastModified() > record.toFile().lastModified();
    }

    boolean ranWithoutPlugin() {
        return ranWithoutPlugin;
    }

    /** Records this start, unless an earlier run without the plug-in has yet to be accounted for. */
    void started() {
        if (!ranWithoutPlugin) {
            write();
        }
    }

    synchronized void recordPluginRun() {
        if (ranWithoutPlugin) {
            ranWithoutPlugin = false;
            write();
        }
    }

    synchronized void recordRunWithoutPlugin() {
        if (!ranWithoutPlugin) {
            ranWithoutPlugin = true;
            logger.warn("this slave's master runs without the plug-in, so a failover will use the slave's own offsets");
            try {
                Files.deleteIfExists(record);
            } catch (IOException e) {
                logger.error("cannot delete " + record + "; delete it before the next start", e);
            }
        }
    }

    private void write() {
        try {
            Files.write(record, "The Tidemark plug-in compares this file's time with that of lock.\n".getBytes(UTF_8));
        } catch (IOException e) {
            logger.error("cannot write " + record + "; the next start will prefer the broker's own offsets", e);
        }
    }
}
