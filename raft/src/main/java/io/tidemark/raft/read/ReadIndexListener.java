package io.tidemark.raft.read;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import java.util.function.Consumer;

/**
 * Receives the result of a ReadIndex request. In JRaft 1.4.1 the result can be late or never arrive, so the caller must
 * apply a timeout. JRaft's own timeout is disabled, because its timer would wake a thread every millisecond for as long
 * as the node runs.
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
