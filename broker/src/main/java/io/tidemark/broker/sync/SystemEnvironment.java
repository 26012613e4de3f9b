package io.tidemark.broker.sync;

import io.tidemark.broker.sync.port.Environment;
import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.wire.Tidemark;
import java.security.SecureRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The environment of a real broker. */
public final class SystemEnvironment implements Environment {
    private final SecureRandom random = new SecureRandom();
    private final PluginLog logger;

    public SystemEnvironment(PluginLog logger) {
        this.logger = logger;
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public long random() {
        return random.nextLong();
    }

    @Override
    public void pause(long millis) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    @Override
    public Watch watch(Tidemark connection, long since) {
        return new Watcher(connection, since, logger);
    }
}
