package io.tidemark.testkit.disk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Corruption of the newest entries in a stopped node's log. The node must detect it and refuse to start. */
public enum LogDamage {
    /** A flipped bit that makes a record longer than its file leaves a log that is valid but too short. */
    BIT_FLIPPED("the log cannot be opened: .+|" + LogDamage.TOO_SHORT) {
        @Override
        String corrupt(RandomAccessFile file, Random random) throws IOException {
            long at = random.nextLong(Math.min(file.length(), BLOCK_BYTES - RECORD_HEADER_BYTES));
            int bit = random.nextInt(Byte.SIZE);
            file.seek(at);
            int present = file.read();
            file.seek(at);
            file.write(present ^ 1 << bit);
            return "bit " + bit + " of byte " + at + " was flipped";
        }
    },

    /** Keeps at most three quarters, so the log ends well before the index that the node recorded when it stopped. */
    TAIL_LOST(LogDamage.TOO_SHORT) {
        @Override
        String corrupt(RandomAccessFile file, Random random) throws IOException {
            long bytes = file.length();
            file.setLength(random.nextLong(bytes / 4, bytes * 3 / 4));
            return "truncated from " + bytes + " to " + file.length() + " bytes";
        }
    };

    private static final String TOO_SHORT =
            "the log ends at index=\\d+, but entries up to index=\\d+ were acknowledged";

    /** RocksDB writes its log in blocks of this size. The first block has no padding. */
    private static final int BLOCK_BYTES = 32 * 1024;

    private static final int RECORD_HEADER_BYTES = 7;

    private final String cause;

    LogDamage(String cause) {
        this.cause = cause;
    }

    /** Corrupts the newest file in the log directory, and returns a description of the change. */
    public String corrupt(Path log, Random random) throws IOException {
        Path newest;
        try (Stream<Path> files = Files.list(log)) {
            newest = files.filter(file -> file.getFileName().toString().matches("\\d+\\.log"))
                    .max(Comparator.naturalOrder())
                    .filter(file -> file.toFile().length() > 0)
                    .orElseThrow(() -> new IOException("no entries to corrupt in " + log));
        }
        try (RandomAccessFile file = new RandomAccessFile(newest.toFile(), "rw")) {
            return newest.getFileName() + ": " + corrupt(file, random);
        }
    }

    /** Returns the pattern of the error that a node with this log directory must print. */
    public Pattern error(Path log) {
        return Pattern.compile("corrupt storage: file=" + Pattern.quote(log.toString()) + ", (" + cause + ")");
    }

    abstract String corrupt(RandomAccessFile file, Random random) throws IOException;
}
