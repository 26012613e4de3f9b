package io.tidemark.raft.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A small file that can be updated durably with a single block write. It has two blocks of {@value #BLOCK_BYTES} bytes,
 * which are overwritten alternately. Not thread-safe.
 *
 * <pre>
 *  offset  bytes
 *       0    512  a {@link ChecksummedText} whose first field is sequence = 1, 3, 5, …, padded with line feeds
 *     512    512  the same with sequence = 2, 4, 6, …; only line feeds before the second write
 * </pre>
 *
 * <p>A disk writes 512 bytes atomically, so a crash leaves a block either old or new. Any other content is corruption.
 * The file is then rejected even if the other block is intact, because the corrupt block may have been the newer one.
 *
 * <p>Replacing the file by a rename would take two commits of the file system's journal. Those would delay log writes
 * on the same disk, and no vote could be cast meanwhile. It would also fail on a full disk.
 */
final class TwoBlockFile {

    private static final int BLOCK_BYTES = 512;
    private static final int BLOCKS = 2;
    private static final byte FILLING = '\n';
    private static final String SEQUENCE = "sequence";
    private static final long NOT_READ = -1;

    private final Path path;
    private final ChecksummedText text;

    /** The sequence number of the newest block. */
    private long sequence = NOT_READ;

    /** Creates a handle; {@code kind} goes into the first line of each block. */
    TwoBlockFile(Path path, String kind) {
        this.path = path;
        this.text = new ChecksummedText(kind);
    }

    Path path() {
        return path;
    }

    /**
     * Writes these fields durably. Until this returns, the file may contain the old or the new fields.
     *
     * @param fields must fit in a block, and must not include "sequence"
     */
    void write(Map<String, String> fields) throws IOException {
        if (!Files.exists(path)) {
            byte[] both = Arrays.copyOf(block(1, fields), BLOCKS * BLOCK_BYTES);
            Arrays.fill(both, BLOCK_BYTES, both.length, FILLING);
            DurableFiles.replace(path, both);
            sequence = 1;
            return;
        }
        if (sequence == NOT_READ) {
            settle(); // make the newest block durable before overwriting the other one
        }
        byte[] both = new byte[BLOCKS * BLOCK_BYTES];
        int at = offset(sequence + 1);
        System.arraycopy(block(sequence + 1, fields), 0, both, at, BLOCK_BYTES);
        force(both, at);
        sequence++;
    }

    /**
     * Makes the newest fields durable, so that state which the node acts on cannot be lost later. A killed process or a
     * failed write may have left them only in the page cache. The block is rewritten and not just fsynced, because the
     * kernel marks a page as clean after a failed write.
     *
     * @throws IOException if {@link #read} or the write fails
     */
    void settle() throws IOException {
        Map<String, String> unused = read();
        force(Files.readAllBytes(path), offset(sequence));
    }

    /**
     * Reads the newest fields, in the order in which they were written. Changes nothing; see {@link #settle}.
     *
     * @throws NoSuchFileException when there is no file
     * @throws CorruptFileException when either block is not exactly what was written
     */
    Map<String, String> read() throws IOException {
        byte[] content = Files.readAllBytes(path);
        if (content.length != BLOCKS * BLOCK_BYTES) {
            throw new CorruptFileException(
                    path, "it has %s bytes, expected %s".formatted(content.length, BLOCKS * BLOCK_BYTES));
        }
        Map<String, String> first = parse(Arrays.copyOf(content, BLOCK_BYTES));
        long firstSequence = takeSequence(first);
        byte[] secondBlock = Arrays.copyOfRange(content, BLOCK_BYTES, content.length);
        if (firstSequence == 1 && isEmpty(secondBlock)) {
            sequence = firstSequence;
            return first;
        }
        Map<String, String> second = parse(secondBlock);
        long secondSequence = takeSequence(second);
        sequence = Math.max(firstSequence, secondSequence);
        if (Math.abs(firstSequence - secondSequence) != 1 || firstSequence % BLOCKS == 0) {
            sequence = NOT_READ;
            throw new CorruptFileException(
                    path,
                    "its blocks have sequence=%s and sequence=%s, which are not consecutive"
                            .formatted(firstSequence, secondSequence));
        }
        return firstSequence > secondSequence ? first : second;
    }

    /** Returns the file offset of the block with this sequence number. */
    private static int offset(long sequence) {
        return (int) ((sequence - 1) % BLOCKS) * BLOCK_BYTES;
    }

    /** Writes and fsyncs the block at this offset. */
    private void force(byte[] content, int at) throws IOException {
        ByteBuffer block = ByteBuffer.wrap(content, at, BLOCK_BYTES);
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
            while (block.hasRemaining()) {
                channel.write(block, block.position());
            }
            channel.force(false); // no metadata to sync: the file's length and location are unchanged
        }
    }

    private byte[] block(long next, Map<String, String> fields) throws IOException {
        Map<String, String> all = new LinkedHashMap<>();
        all.put(SEQUENCE, Long.toString(next));
        all.putAll(fields);
        byte[] rendered = text.render(all);
        if (rendered.length > BLOCK_BYTES) {
            throw new IOException("file=%s: cannot write %s bytes, expected at most %s: %s"
                    .formatted(path, rendered.length, BLOCK_BYTES, fields));
        }
        byte[] block = Arrays.copyOf(rendered, BLOCK_BYTES);
        Arrays.fill(block, rendered.length, BLOCK_BYTES, FILLING);
        return block;
    }

    private Map<String, String> parse(byte[] block) throws CorruptFileException {
        int end = block.length;
        while (end > 1 && block[end - 2] == FILLING && block[end - 1] == FILLING) {
            end--; // strip the padding, but keep the text's final line feed
        }
        return text.parse(path, Arrays.copyOf(block, end));
    }

    private long takeSequence(Map<String, String> fields) throws CorruptFileException {
        try {
            return Long.parseLong(String.valueOf(fields.remove(SEQUENCE)));
        } catch (NumberFormatException e) {
            throw new CorruptFileException(path, "a block has no sequence");
        }
    }

    private static boolean isEmpty(byte[] block) {
        for (byte one : block) {
            if (one != FILLING) {
                return false;
            }
        }
        return true;
    }
}
