package io.tidemark.raft.storage;

import io.tidemark.table.snapshot.SnapshotFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a published file that someone else has changed. On a broker, such an edit sets offsets; on a node, it does not. */
final class EditedFile {
    private static final Logger LOG = LoggerFactory.getLogger(EditedFile.class);

    /** Further edits replace the last of these files, so a program that keeps writing there cannot fill the disk. */
    private static final int KEPT_MAX = 9;

    private static final Pattern COUNTER = Pattern.compile("\"counter\":([0-9]{1,18})");
    private static final int HEAD_BYTES = 64;

    private EditedFile() {}

    /** Copies the published file aside if it fails its checksum, or is older than its backup, as a file that was put back is. */
    static void keepAside(Path published, Path backup) throws IOException {
        if (!Files.isRegularFile(published)
                || Files.size(published) == 0
                || (SnapshotFile.isIntact(published) && counter(published) >= counter(backup))) {
            return;
        }
        Path kept = published;
        for (int number = 1; number <= KEPT_MAX && Files.exists(kept); number++) {
            kept = published.resolveSibling(published.getFileName() + ".edited-" + number);
        }
        Files.copy(published, kept, StandardCopyOption.REPLACE_EXISTING);
        DurableFiles.sync(kept);
        LOG.warn(
                "file={} was edited, replaced or damaged. A node takes no offsets from it, and has kept it as {}. To plan importing its"
                        + " offsets, run: tidemark offsets import --edited --allow-backwards {}",
                published,
                kept.getFileName(),
                kept);
    }

    /** Returns the counter of a file's data version, or 0. */
    private static long counter(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return 0;
        }
        try (InputStream in = Files.newInputStream(file)) {
            Matcher counter = COUNTER.matcher(new String(in.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1));
            return counter.find() ? Long.parseLong(counter.group(1)) : 0;
        }
    }
}
