package io.tidemark.fuzz;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Holds what reading some bytes allocates against a bound, so that no few bytes can take a node's memory. */
public final class AllocationBound {

    /** Ten times what rejecting a bad input allocates under Jazzer, whose hooks allocate too. */
    private static final long BYTES_FIXED = 1 << 20;

    private static final long BYTES_PER_INPUT_BYTE = 256;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private AllocationBound() {}

    /**
     * Reads an input.
     *
     * @param reading is repeated if it allocates too much, because the first run may load classes
     */
    public static <T extends @Nullable Object> T hold(byte[] input, Supplier<T> reading) {
        long bytesMax = BYTES_FIXED + BYTES_PER_INPUT_BYTE * input.length;
        long before = THREADS.getCurrentThreadAllocatedBytes();
        T read = reading.get();
        if (THREADS.getCurrentThreadAllocatedBytes() - before <= bytesMax) {
            return read;
        }
        before = THREADS.getCurrentThreadAllocatedBytes();
        read = reading.get();
        long bytes = THREADS.getCurrentThreadAllocatedBytes() - before;
        if (bytes > bytesMax) {
            throw new AssertionError(
                    "inputBytes=" + input.length + " took bytes=" + bytes + ", expected at most " + bytesMax);
        }
        return read;
    }
}
