package io.tidemark.raft.read;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import java.util.function.Consumer;

/**
 * Hears how a ReadIndex ended, perhaps late or never (JRaft 1.4.1), so whoever asks bounds the time itself. JRaft's own
 * bound would start a timer that wakes a thread every millisecond for as long as the node runs.
 */
public final class ReadIndexListener extends ReadIndexClosure {

    private static final long UNBOUNDED = -1;

    private final Consumer<Status> onEnd;

    public ReadIndexListener(Consumer<Status> onEnd) {
        super(UNBOUNDED);
        this.onEnd = onEnd;
    }

    @Override
    public void run(Status status, long index, byte[] requestContext) {
        onEnd.accept(status);
    }
}
