package io.tidemark.client;

/** A part of a snapshot's file, see {@link TidemarkClient#copySnapshot}. */
public final class SnapshotPart {

    private final long revision;
    private final long fileBytes;
    private final long from;
    private final byte[] content;

    SnapshotPart(long revision, long fileBytes, long from, byte[] content) {
        this.revision = revision;
        this.fileBytes = fileBytes;
        this.from = from;
        this.content = content;
    }

    /** Returns the snapshot's revision. */
    public long revision() {
        return revision;
    }

    /** Returns the size of the whole file in bytes. */
    public long fileBytes() {
        return fileBytes;
    }

    /** Returns this part's bytes, without copying them. */
    public byte[] content() {
        return content;
    }

    /** Returns the file offset of the next part; for the last part, the file's size. */
    public long end() {
        return from + content.length;
    }

    /** Receives the parts in order, on the thread that called {@code copySnapshot}. */
    @FunctionalInterface
    public interface Taker<E extends Exception> {
        void take(SnapshotPart part) throws E;
    }
}
