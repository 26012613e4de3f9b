package io.tidemark.server.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.AppenderBase;
import io.tidemark.raft.identity.BootstrapRecord;
import io.tidemark.server.access.Caller;
import io.tidemark.server.remoting.CapturedLog;
import io.tidemark.server.remoting.FakeOffsetStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class AuditLogTest {

    private static AuditEvent rejection(int number) {
        return new AuditEvent(
                new Caller("billing", "10.0.0." + number, ""), "COMMIT_OFFSETS", Map.of(), "NO_PERMISSION", Map.of());
    }

    @Test
    void floodOfDistinctRejectionsIsSummarized() {
        try (CapturedLog written = new CapturedLog(AuditLog.LOGGER, Level.INFO)) {
            try (FakeOffsetStore store = new FakeOffsetStore();
                    AuditLog log = new AuditLog(store)) {
                for (int i = 0; i < 1_000; i++) {
                    log.tellOnce(rejection(i));
                }
            }

            assertThat(written.lines()).hasSize(102);
            assertThat(written.lines().get(99)).contains("\"address\":\"10.0.0.99\"");
            assertThat(written.lines().get(100)).contains("too many to log individually");
            assertThat(written.lines().get(101)).contains("too many to log individually", "\"again\":899");
        }
    }

    @Test
    void repeatedRequestsForOneStepShareALine() {
        try (CapturedLog written = new CapturedLog(AuditLog.LOGGER, Level.INFO)) {
            try (FakeOffsetStore store = new FakeOffsetStore();
                    AuditLog log = new AuditLog(store)) {
                for (int behind = 1_000; behind > 0; behind--) {
                    log.tellOnce(new AuditEvent(
                            new Caller("operator", "10.0.0.1", ""),
                            "PROMOTE_MEMBER",
                            Map.of("node", "n2"),
                            AuditEvent.SUCCESS,
                            Map.of("done", "false", "remark", behind + " entries behind")));
                }
                log.tellOnce(new AuditEvent(
                        new Caller("operator", "10.0.0.1", ""),
                        "PROMOTE_MEMBER",
                        Map.of("node", "n2"),
                        AuditEvent.SUCCESS,
                        Map.of("done", "false", "remark", "it is a voter")));
            }

            assertThat(written.lines())
                    .satisfiesExactly(
                            first -> assertThat(first).contains("1000 entries behind"),
                            next -> assertThat(next).contains("it is a voter"),
                            again -> assertThat(again).contains("\"again\":999"));
        }
    }

    @Test
    void floodOfAccessKeysDoesNotHideOtherRejections() {
        try (CapturedLog written = new CapturedLog(AuditLog.LOGGER, Level.INFO)) {
            try (FakeOffsetStore store = new FakeOffsetStore();
                    AuditLog log = new AuditLog(store)) {
                for (int i = 0; i < 1_000; i++) {
                    log.tellOnce(new AuditEvent(
                            new Caller(Caller.ANONYMOUS, "10.0.0.1", ""),
                            "COMMIT_OFFSETS",
                            Map.of(),
                            "NO_PERMISSION",
                            Map.of("remark", "AccessKey=" + i)));
                }
                log.tellOnce(rejection(7));
            }

            assertThat(written.lines())
                    .satisfiesExactly(
                            first -> assertThat(first).contains("AccessKey=0"),
                            other -> assertThat(other).contains("billing", "10.0.0.7"),
                            again -> assertThat(again).contains("AccessKey=0", "\"again\":999"));
        }
    }

    @Test
    void eventsBeyondTheQueueAreCountedAndDropped() throws InterruptedException {
        CountDownLatch writing = new CountDownLatch(1);
        CountDownLatch diskIsSlow = new CountDownLatch(1);
        AppenderBase<ILoggingEvent> slow = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                writing.countDown();
                try {
                    diskIsSlow.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
        };
        slow.start();
        Logger logger = (Logger) LoggerFactory.getLogger(AuditLog.LOGGER);
        logger.addAppender(slow);
        try (CapturedLog written = new CapturedLog(AuditLog.LOGGER, Level.INFO)) {
            try (FakeOffsetStore store = new FakeOffsetStore();
                    AuditLog log = new AuditLog(store)) {
                log.tell(rejection(0), 0);
                writing.await(); // its place is free again
                for (int i = 1; i <= 3_000; i++) {
                    log.tell(rejection(i), i);
                }
                log.tellOnce(rejection(7));
                diskIsSlow.countDown();
                await().until(() -> written.lines().size() > 1_000);
            }

            assertThat(written.lines()).hasSize(1_003);
            assertThat(written.lines().get(written.lines().size() - 2))
                    .containsPattern("\"remark\":\"2000 events were dropped");
            assertThat(written.lines().get(written.lines().size() - 1)).contains("\"address\":\"10.0.0.7\"");
        } finally {
            logger.detachAppender(slow);
        }
    }

    @Test
    void offlineBootstrapIsLoggedSynchronously() {
        try (CapturedLog written = new CapturedLog(AuditLog.LOGGER, Level.INFO);
                FakeOffsetStore store = new FakeOffsetStore();
                AuditLog log = new AuditLog(store)) {
            log.reportBootstrap(new BootstrapRecord(
                    Instant.parse("2026-12-17T09:30:15Z"), "ops", "restore", 4_711, "new", "old,older", "disks lost"));

            String line = "{\"time\":\"2026-12-17T09:30:15Z\",\"node\":\"n1\","
                    + "\"account\":\"anonymous\",\"address\":\"\",\"request\":\"restore\","
                    + "\"about\":{\"user\":\"ops\",\"clusterId\":\"new\",\"replaced\":\"old,older\",\"reason\":\"disks lost\"},"
                    + "\"outcome\":\"SUCCESS\",\"revision\":4711}";
            assertThat(written.lines()).containsExactly(line);
        }
    }

    @Test
    void shippedLogConfigurationWritesSeparateAuditFiles(@TempDir Path logs) throws Exception {
        LoggerContext context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        context.putProperty("logging.path", logs.toString());
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(Path.of("..", "conf", "logback.xml").toFile());
        context.getLogger(Logger.ROOT_LOGGER_NAME).detachAppender("CONSOLE");

        context.getLogger(AuditLog.LOGGER).info("{}", "{\"request\":\"DELETE_OFFSETS\"}");
        context.getLogger(AuditLog.class).info("something else");
        context.stop();

        assertThat(logs.resolve("audit.log")).hasContent("{\"request\":\"DELETE_OFFSETS\"}");
        assertThat(Files.readString(logs.resolve("tidemark.log")))
                .contains("something else")
                .doesNotContain("DELETE_OFFSETS");
    }
}
