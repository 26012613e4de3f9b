package io.tidemark.broker.survivor;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A broker with one queue. Each message takes one byte of the log, so an offset is also a log position. */
final class FakeHost implements HostBroker {
    /** A connected slave: where its log ended when it connected, and where it ends now. */
    record Slave(long start, long end) {}

    final List<Slave> slaves = new ArrayList<>();
    boolean master;
    long end;
    boolean hasOffset = true;
    boolean dispatched = true;
    boolean broadcasting;
    boolean locked;
    boolean continuesCleanStop;
    int longPolls;

    /** Where the newest epoch begins, under a controller. */
    @Nullable
    Long epochStart;

    @Override
    public boolean isMaster() {
        return master;
    }

    @Override
    public long logEnd() {
        return end;
    }

    @Override
    public long epochStart() {
        return epochStart == null ? end : epochStart;
    }

    @Override
    public boolean continuesCleanStop() {
        return continuesCleanStop;
    }

    @Override
    public boolean isDispatched(long logPosition) {
        return dispatched;
    }

    @Override
    public long queueEnd(GroupQueue position) {
        return end;
    }

    @Override
    public long clamp(GroupQueue position, long offset, long logPosition) {
        return Math.min(offset, Math.min(end, logPosition));
    }

    @Override
    public long slaveEnd(long startMax) {
        return slaves.stream()
                .filter(slave -> slave.start <= startMax)
                .mapToLong(Slave::end)
                .max()
                .orElse(NONE);
    }

    @Override
    public void endLongPolls() {
        longPolls = 0;
    }

    @Override
    public boolean hasOffset(GroupQueue position) {
        return hasOffset;
    }

    @Override
    public boolean isBroadcasting(String group) {
        return broadcasting;
    }

    @Override
    public boolean isLocked(GroupQueue position) {
        return locked;
    }
}
