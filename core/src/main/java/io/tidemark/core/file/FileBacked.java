package io.tidemark.core.file;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A value that is loaded from files and reloaded when they change. Thread-safe.
 *
 * @param <E> the exception thrown when the files are unusable
 */
public final class FileBacked<T, E extends Exception> {

    private final List<Path> files;
    private final Source<T, E> source;

    /** The file stamps taken just before the last read. Guarded by this. */
    private List<Optional<FileStamp>> looks;

    /** Why the last reload failed, if it did. */
    private volatile Optional<String> problem = Optional.empty();

    private volatile T current;

    private FileBacked(List<Path> files, Source<T, E> source) throws E {
        this.files = List.copyOf(files);
        this.source = source;
        this.looks = look(this.files);
        this.current = source.read();
    }

    /** Reads the files for the first time. */
    public static <T, E extends Exception> FileBacked<T, E> read(List<Path> files, Source<T, E> source) throws E {
        return new FileBacked<>(files, source);
    }

    /** Returns the most recent successfully loaded value. */
    public T current() {
        return current;
    }

    /** Returns why the last reload failed, or empty if {@link #current} reflects the files as last read. */
    public Optional<String> problem() {
        return problem;
    }

    /**
     * Reloads the files if one has changed or the last reload failed. Failures are always retried, because a fix such
     * as a permission change need not alter a file's stamp.
     *
     * @return whether {@link #current} was replaced
     * @throws E if the files are unusable; {@link #current} is then unchanged. The same problem is not thrown twice in
     *     a row
     */
    public synchronized boolean refresh() throws E {
        List<Optional<FileStamp>> now = look(files);
        if (now.equals(looks) && problem.isEmpty()) {
            return false;
        }
        looks = now;
        try {
            current = source.read();
            problem = Optional.empty();
            return true;
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) { // an E
            Optional<String> known = problem;
            problem = Optional.of(String.valueOf(e.getMessage()));
            if (problem.equals(known)) {
                return false;
            }
            throw e;
        }
    }

    private static List<Optional<FileStamp>> look(List<Path> files) {
        return files.stream().map(FileStamp::of).toList();
    }

    /** Loads the value from the files. */
    @FunctionalInterface
    public interface Source<T, E extends Exception> {

        T read() throws E;
    }
}
