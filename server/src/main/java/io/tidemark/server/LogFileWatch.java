package io.tidemark.server;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.core.FileAppender;
import ch.qos.logback.core.recovery.ResilientFileOutputStream;
import ch.qos.logback.core.spi.AppenderAttachable;
import ch.qos.logback.core.status.Status;
import ch.qos.logback.core.status.StatusListener;
import io.tidemark.raft.start.Troubles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.LoggerFactory;

/**
 * Raises a node warning when a log file, most importantly the audit log, cannot be written. Logback drops lines in that
 * case and reports it only to its own status list. Reopens the file once it is writable again. Thread-safe.
 *
 * <p>Logback never reopens a file that it could not open at startup. It does reopen a file after a write error, but
 * drops the line that triggers the attempt, and the next audit line may be weeks away.
 */
final class LogFileWatch implements StatusListener, AutoCloseable {

    private static final byte[] PROBE = new byte[4_096];

    private final LoggerContext context;

    /** Also records which files are failing: each file's path is the subject of its warning. */
    private final Troubles troubles;

    /**
     * The stream or appender that failed last, by file. Guarded by this, which logback locks inside the file's lock.
     */
    private final Map<Path, Object> lastFailed = new HashMap<>();

    /** Watches the files of this process's loggers. */
    LogFileWatch(Troubles troubles) {
        this((LoggerContext) LoggerFactory.getILoggerFactory(), troubles);
    }

    LogFileWatch(LoggerContext context, Troubles troubles) {
        this.context = context;
        this.troubles = troubles;
    }

    /** Starts watching, and reports earlier failures. */
    void start() {
        context.getStatusManager().getCopyOfStatusList().forEach(this::addStatusEvent);
        context.getStatusManager().add(this);
    }

    @Override
    public void close() {
        context.getStatusManager().remove(this);
    }

    @Override
    public void addStatusEvent(Status status) {
        if (status.getLevel() != Status.ERROR) {
            return;
        }
        if (status.getOrigin() instanceof ResilientFileOutputStream stream) {
            report(stream.getFile().toPath(), status);
        } else if (status.getOrigin() instanceof FileAppender<?> appender && appender.getFile() != null) {
            report(fileOf(appender), status);
        }
    }

    private synchronized void report(Path file, Status status) {
        lastFailed.put(file, status.getOrigin());
        Throwable cause = status.getThrowable();
        troubles.report(
                file.toString(),
                file + " cannot be written, so log lines are being lost: "
                        + (cause == null ? status.getMessage() : cause.getMessage()));
    }

    /** Reopens the files that are writable again, and clears their warnings. */
    void reopenFailedFiles() {
        for (Logger logger : context.getLoggerList()) {
            for (FileAppender<?> appender : appendersOf(logger)) {
                if (isFailing(appender) && reopen(appender)) {
                    withdrawUnlessFailedAgain(appender);
                }
            }
        }
    }

    private synchronized void withdrawUnlessFailedAgain(FileAppender<?> reopened) {
        Path file = fileOf(reopened);
        if (!Objects.equals(lastFailed.get(file), reopened.getOutputStream())) {
            troubles.withdraw(file.toString());
        }
    }

    /**
     * Verifies that a logger's lines have reached its files.
     *
     * @throws UncheckedIOException if a file cannot be written, so that the last lines may be missing
     */
    void requireWritten(String logger) {
        for (FileAppender<?> appender : appendersOf(context.getLogger(logger))) {
            if (isFailing(appender)) {
                throw new UncheckedIOException(new IOException(appender.getFile() + " cannot be written"));
            }
        }
    }

    /** Returns the file appenders, including those that an operator has wrapped in an asynchronous appender. */
    private static List<FileAppender<?>> appendersOf(AppenderAttachable<?> owner) {
        List<FileAppender<?>> appenders = new ArrayList<>();
        owner.iteratorForAppenders().forEachRemaining(appender -> {
            if (appender instanceof AppenderAttachable<?> wrapper) {
                appenders.addAll(appendersOf(wrapper));
            } else if (appender instanceof FileAppender<?> file && file.getFile() != null) {
                appenders.add(file);
            }
        });
        return appenders;
    }

    private static Path fileOf(FileAppender<?> appender) {
        return Path.of(appender.getFile());
    }

    private boolean isFailing(FileAppender<?> appender) {
        return troubles.isReported(fileOf(appender).toString());
    }

    /** Reopens the file, and returns whether it is writable again. */
    private static boolean reopen(FileAppender<?> appender) {
        try {
            requireWritableDirectory(fileOf(appender));
            appender.openFile(appender.getFile());
        } catch (IOException e) {
            return false; // the active warning already reports this
        }
        if (!appender.isStarted()) {
            appender.start();
        }
        return appender.isStarted();
    }

    private static void requireWritableDirectory(Path file) throws IOException {
        Path probe = Files.createTempFile(file.toAbsolutePath().getParent(), "room", null);
        try {
            Files.write(probe, PROBE);
        } finally {
            Files.delete(probe);
        }
    }
}
