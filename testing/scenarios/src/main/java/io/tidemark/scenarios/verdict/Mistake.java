package io.tidemark.scenarios.verdict;

import io.tidemark.core.protocol.verdict.Verdict;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.run.Tidemark;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** An operator's mistake on a slave, and how it must show. */
enum Mistake {
    WRONG_SECRET(Verdict.UNKNOWN, "silent-slave", "secret key", "wrong secret key"),
    WRONG_PORTS(Verdict.UNKNOWN, "silent-slave", "tidemarkServers", Installation.HOST + ":"),
    JAR_FORGOTTEN(Verdict.UNKNOWN, "silent-slave", "jar is missing", ""),
    MISSPELT_KEY(Verdict.UNKNOWN, "silent-slave", "tidemarkServers", "tidmarkServers"),
    OBSERVE_MODE(Verdict.UNPROTECTED, "observing", "only observes", "");

    final Verdict verdict;
    final String kind;

    /** A part of the verdict's cause. */
    final String cause;

    /** A part of the slave's own warning and of its {@code tidemarkCause}; empty if the slave has no cause to give. */
    final String warning;

    Mistake(Verdict verdict, String kind, String cause, String warning) {
        this.verdict = verdict;
        this.kind = kind;
        this.cause = cause;
        this.warning = warning;
    }

    /** Makes the mistake on a correctly configured broker, for its next start. */
    void make(Broker slave, Tidemark tidemark) throws IOException {
        switch (this) {
            case WRONG_SECRET -> slave.set("tidemarkSecretKey", "the-secret-of-another-site");
            case WRONG_PORTS ->
                slave.set("tidemarkServers", tidemark.cluster().awaitLeader().raftAddress());
            case JAR_FORGOTTEN -> slave.removePlugin();
            case MISSPELT_KEY -> {
                // No correctly spelt key remains to show that the plug-in was meant to run.
                List.of("tidemarkServers", "tidemarkAccount", "tidemarkSecretKey")
                        .forEach(slave::unset);
                slave.set("tidmarkServers", tidemark.servers());
            }
            case OBSERVE_MODE -> slave.set("tidemarkMode", "observe");
        }
    }

    /** Configures a broker without any of the mistakes. */
    static void correct(Broker broker, Tidemark tidemark, String account, String secret) throws IOException {
        broker.installPlugin();
        broker.set("tidemarkServers", tidemark.servers());
        broker.set("tidemarkAccount", account);
        broker.set("tidemarkSecretKey", secret);
        broker.unset("tidmarkServers");
        broker.unset("tidemarkMode");
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
