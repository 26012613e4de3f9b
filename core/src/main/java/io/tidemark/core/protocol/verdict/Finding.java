package io.tidemark.core.protocol.verdict;

/** A verdict with its explanation. The factories are the findings that no member can make about itself. */
record Finding(Verdict verdict, String kind, String cause, String remedy) {
    private static final String OVERWRITTEN =
            " If 'mqadmin updateBrokerConfig' came between the installation and the restart, it has erased the settings; install again.";

    private static final String CHECK_PLUGIN =
            "Run 'mqadmin brokerStatus' on it, and correct what tidemarkCause names. If there is no"
                    + " tidemarkCause, put the current tidemark-broker jar into its lib/, set tidemarkServers and at first tidemarkMode=observe, and restart it."
                    + OVERWRITTEN;

    static final Finding FAILOVER =
            new Finding(Verdict.PROTECTED, "", "Every slave would resume from Tidemark's offsets.", "");
    static final Finding RESTART =
            new Finding(Verdict.PROTECTED, "", "A restart would resume from Tidemark's offsets.", "");
    static final Finding SETTLING = unknown(
            "settling",
            "This node has only just begun to receive the broker's reports, so some may be missing.",
            "Check again in 15 s.");
    static final Finding NO_CLAIM = unknown(
            "no-claim",
            "Slaves run the plug-in, but no master has attached yet.",
            "Install the plug-in on the master too. If it has the plug-in, see tidemarkCause in its 'mqadmin brokerStatus'."
                    + OVERWRITTEN);

    static final Finding AWAITING_MASTER = unknown(
            BrokerCheck.AWAITING_MASTER,
            "The listed slaves observe, and the master has not been restarted since they started.",
            "Install the plug-in on any other slave, and then on the master.");

    /** Returns a member's own forecast. */
    static Finding of(MemberReport report) {
        MemberReport.Forecast forecast = report.forecast();
        String subject = (forecast.isOfMaster() ? "Master " : forecast.role().equals("slave") ? "Slave " : "Replica ")
                + report.address();
        return new Finding(
                forecast.outcome(),
                forecast.kind(),
                forecast.cause().isEmpty() ? "" : sentence(subject + ": " + forecast.cause()),
                sentence(forecast.remedy()));
    }

    static Finding notCovered(String broker) {
        return new Finding(
                Verdict.UNPROTECTED,
                BrokerCheck.NOT_COVERED,
                "The name server knows this broker, but none of its replicas reports to Tidemark.",
                CHECK_PLUGIN + " To leave it out on purpose, run 'tidemark brokers retire " + broker + "'.");
    }

    static Finding noReports(String master) {
        return unknown(
                "no-reports",
                "Master " + master
                        + " is attached, but no replica reports: the plug-in is 0.3.0 or older, or this node has just started.",
                "Upgrade the tidemark-broker jar, on the slaves first.");
    }

    static Finding silentMaster(String master) {
        return unknown(
                "silent-master",
                "Master " + master
                        + " is attached, but does not report: it has just started or failed, or its plug-in is 0.3.0 or older.",
                "If this lasts, upgrade its tidemark-broker jar, or see its broker.log.");
    }

    static Finding noMaster(String master) {
        return unknown(
                "no-master",
                "The last master, " + master + ", is down, is no longer the master, or cannot reach Tidemark.",
                "Start a master. If one runs, check its plug-in. " + CHECK_PLUGIN);
    }

    static Finding withoutClaim(String master) {
        return unknown(
                "connecting",
                "Master " + master + " does not hold the broker's current claim.",
                "If this lasts, check that the broker has only one master.");
    }

    static Finding silentSlave(String slave) {
        return unknown(
                "silent-slave",
                "Slave " + slave
                        + " replicates from the master, but does not report to Tidemark: its plug-in jar is missing or"
                        + " old, or its tidemarkServers, account, secret key or TLS settings are wrong.",
                CHECK_PLUGIN);
    }

    static Finding connecting(String slave) {
        return unknown(
                "connecting",
                "Only one side has reported the replication connection of slave " + slave + " so far.",
                "If this lasts, check in its store.log that it replicates from this broker's master.");
    }

    static Finding disconnected(String slave) {
        return new Finding(
                Verdict.UNPROTECTED,
                "disconnected",
                "Slave " + slave + " is not connected to its master, so it receives no messages.",
                "Check that both run, and that the slave reaches the master's replication port; see its store.log.");
    }

    static Finding left(String broker, String member, boolean cleanly) {
        return unknown(
                cleanly ? "stopped" : "vanished",
                "Replica " + member + (cleanly ? " has been stopped." : " has vanished."),
                "Start it again, or check its plug-in if it runs. If it is gone for good, run 'tidemark brokers retire "
                        + broker + "'.");
    }

    private static Finding unknown(String kind, String cause, String remedy) {
        return new Finding(Verdict.UNKNOWN, kind, cause, remedy);
    }

    private static String sentence(String text) {
        return text.isEmpty()
                ? ""
                : Character.toUpperCase(text.charAt(0)) + text.substring(1) + (text.endsWith(".") ? "" : ".");
    }
}
