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
 * Tells among a node's troubles that a file of its logs cannot be written, the audit log's above all: logback drops lines then,
 * and tells nobody but its own list. Opens the file anew once it can be written. Any thread.
 *
 * <p>Logback never does that for a file that could not be opened when the process started. For one that could not be written it
 * does, but drops the line with which it tries, and in the audit log the next line may be weeks away.
 */
final class LogFileWatch implements StatusListener, AutoCloseable {

    private static final byte[] PROBE = new byte[4_096];

    private final LoggerContext context;

    /** Remember which files are failing, too: each is the subject of its line. */
    private final Troubles troubles;

    /** What of each file has failed last. Guarded by this, which logback takes while it holds the file's lock. */
    private final Map<Path, Object> lastFailed = new HashMap<>();

    /** Of the files of this process's loggers. */
    LogFileWatch(Troubles troubles) {
        this((LoggerContext) LoggerFactory.getILoggerFactory(), troubles);
    }

    LogFileWatch(LoggerContext context, Troubles troubles) {
        this.context = context;
        this.troubles = troubles;
    }

    /** Begins to watch, and tells what has failed before. */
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

    /** Opens the files anew that can be written again, and withdraws their troubles. */
    void lookAgain() {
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
     * Makes sure that what a logger was told is in its files.
     *
     * @throws UncheckedIOException one of them cannot be written, and the last lines may be missing in it
     */
    void requireWritten(String logger) {
        for (FileAppender<?> appender : appendersOf(context.getLogger(logger))) {
            if (isFailing(appender)) {
                throw new UncheckedIOException(new IOException(appender.getFile() + " cannot be written"));
            }
        }
    }

    /** Those that write files; behind an asynchronous one, too, where an operator has put one. */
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

    /** Whether the next line will be in the file. */
    private static boolean reopen(FileAppender<?> appender) {
        try {
            requireRoomBeside(fileOf(appender));
            appender.openFile(appender.getFile());
        } catch (IOException e) {
            return false; // what the trouble says already
        }
        if (!appender.isStarted()) {
            appender.start();
        }
        return appender.isStarted();
    }

    private static void requireRoomBeside(Path file) throws IOException {
        Path probe = Files.createTempFile(file.toAbsolutePath().getParent(), "room", null);
        try {
            Files.write(probe, PROBE);
        } finally {
            Files.delete(probe);
        }
    }
}
