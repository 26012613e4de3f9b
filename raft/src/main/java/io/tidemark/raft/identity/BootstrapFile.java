package io.tidemark.raft.identity;

import io.tidemark.raft.storage.ChecksummedFile;
import io.tidemark.raft.storage.DataDirectory;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file that records a restore or recovery on a stopped node. The node reports the record at its next start and then
 * deletes the file, so the record is reported at least once. A second bootstrap before that start replaces the file,
 * because the first cluster never ran.
 */
public final class BootstrapFile {

    private static final Logger LOG = LoggerFactory.getLogger(BootstrapFile.class);

    private final ChecksummedFile file;

    public BootstrapFile(DataDirectory directory) {
        this.file = new ChecksummedFile(directory.bootstrapFile(), "founding");
    }

    void write(BootstrapRecord bootstrap) throws IOException {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("time", bootstrap.time().toString());
        fields.put("user", bootstrap.user());
        fields.put("command", bootstrap.command());
        fields.put("index", Long.toString(bootstrap.index()));
        fields.put("clusterId", bootstrap.clusterId());
        fields.put("replaced", bootstrap.replaced());
        // A reason may contain line breaks, which the file cannot hold.
        fields.put("reason", URLEncoder.encode(bootstrap.reason(), StandardCharsets.UTF_8));
        file.write(fields);
    }

    /** Passes the record to the listener if the file exists, and deletes the file after the listener returns. */
    public void tell(Consumer<BootstrapRecord> listener) {
        if (!file.exists()) {
            return;
        }
        try {
            listener.accept(read());
            Files.delete(file.path());
        } catch (IOException e) {
            LOG.error("keeping {}: cannot read it, or cannot delete it after reporting its content", file.path(), e);
        }
    }

    /** Returns the record and keeps the file. Returns empty if the file is missing or unreadable. */
    public Optional<BootstrapRecord> peek() {
        try {
            return file.exists() ? Optional.of(read()) : Optional.empty();
        } catch (IOException e) {
            LOG.warn("cannot read {}", file.path(), e);
            return Optional.empty();
        }
    }

    private BootstrapRecord read() throws IOException {
        Map<String, String> fields = file.read();
        try {
            return new BootstrapRecord(
                    Instant.parse(fields.getOrDefault("time", "")),
                    fields.getOrDefault("user", ""),
                    fields.getOrDefault("command", ""),
                    Long.parseLong(fields.getOrDefault("index", "")),
                    fields.getOrDefault("clusterId", ""),
                    fields.getOrDefault("replaced", ""),
                    URLDecoder.decode(fields.getOrDefault("reason", ""), StandardCharsets.UTF_8));
        } catch (DateTimeParseException | IllegalArgumentException e) {
            throw new IOException("file=" + file.path() + " has an invalid time, index or reason", e);
        }
    }
}
