package io.tidemark.raft.storage;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.rocksdb.util.Environment;

/**
 * Unpacks RocksDB's native library for {@code scripts/start-cache}. RocksDB looks in {@code java.library.path} first, and
 * otherwise unpacks the library at every start.
 */
public final class RocksDbLibrary {

    private RocksDbLibrary() {}

    /** Unpacks the library into the directory that the only argument names. */
    public static void main(String[] arguments) throws IOException {
        String name = Environment.getJniLibraryFileName("rocksdb");
        Path target = Path.of(arguments[0], System.mapLibraryName(Environment.getSharedLibraryName("rocksdb")));
        try (InputStream library = Environment.class.getResourceAsStream("/" + name)) {
            if (library == null) {
                throw new FileNotFoundException("RocksDB's jar has no " + name + " for this platform");
            }
            try (FileChannel file = FileChannel.open(target, CREATE_NEW, WRITE)) {
                library.transferTo(Channels.newOutputStream(file));
                // Loading a library that a power cut has truncated would crash the JVM.
                file.force(true);
            }
        }
    }
}
