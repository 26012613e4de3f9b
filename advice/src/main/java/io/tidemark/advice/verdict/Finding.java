package io.tidemark.advice.verdict;

import io.tidemark.advice.spelling.ShellWord;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.MemberReport;
import io.tidemark.core.protocol.verdict.RejectedClient;
import io.tidemark.core.protocol.verdict.Verdict;

/** A verdict with its explanation. The factories are the findings that no member can make about itself. */
record Finding(Verdict verdict, String kind, String cause, String remedy) {
    private static final String CHECK_PLUGIN =
            "Read tidemarkCause in its 'mqadmin brokerStatus'. If that field is missing, install the plug-in, and restart the broker.";

    static final Finding FAILOVER = new Finding(
            Verdict.PROTECTED,
            "",
            "Consumers would keep their progress in a failover. Every slave would resume from Tidemark's offsets.",
            "");
    static final Finding RESTART = new Finding(
            Verdict.PROTECTED,
            "",
            "Consumers would keep their progress. A restart would resume from Tidemark's offsets.",
            "");
    static final Finding SETTLING = unknown(
            "settling",
            "Tidemark has only just begun to receive the replicas' reports, so some may be missing.",
            "Check again in 15 s.");
    static final Finding NO_CLAIM = unknown(
            "no-claim",
            "Slaves run the plug-in, but no master has reached Tidemark yet.",
            "Check the master. " + CHECK_PLUGIN);

    static final Finding AWAITING_MASTER = unknown(
            BrokerCheck.AWAITING_MASTER,
            "The listed slaves run the plug-in, and the master has not been restarted since they started.",
            "Install the plug-in on any other slave, and then on the master. Restart the master only after"
                    + " 'tidemark brokers check --allow-observing' has passed.");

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
                CHECK_PLUGIN + " To leave it out on purpose, run " + retire(broker));
    }

    static Finding noReports(String master) {
        return unknown(
                "no-reports",
                "Master " + master
                        + " sends its offsets, but no replica reports its state. Tidemark may have just started.",
                "If this lasts, see the master's broker.log.");
    }

    static Finding silentMaster(String master) {
        return unknown(
                "silent-master",
                "Master " + master
                        + " has sent its offsets, but does not report its state. It has just started or failed.",
                "If this lasts, see its broker.log.");
    }

    static Finding noMaster(String master) {
        return unknown(
                "no-master",
                "The last master, " + master + ", is down, is no longer the master, or cannot reach Tidemark.",
                "Start a master, or check the one that runs. " + CHECK_PLUGIN);
    }

    static Finding withoutClaim(String master) {
        return unknown(
                "connecting",
                "Master " + master + " is not the one whose offsets Tidemark accepts for this broker.",
                "If this lasts, check that the broker has only one master.");
    }

    static Finding silentSlave(String slave) {
        return silent(slave, "Its jar is missing or old, or it cannot connect to tidemarkServers.", CHECK_PLUGIN);
    }

    /** The slave's process has reported before, so it has a jar and settings that work. */
    static Finding cutOffSlave(String slave) {
        return silent(
                slave,
                "It did so earlier, and has not been restarted since.",
                "Check whether its process is paused, or a firewall blocks its connections to Tidemark's nodes.");
    }

    static Finding rejectedSlave(String slave, RejectedClient rejection) {
        return silent(slave, rejection.cause(), rejection.remedy());
    }

    private static Finding silent(String slave, String why, String remedy) {
        return unknown(
                "silent-slave",
                "Slave " + slave + " is connected to its master, but does not report to Tidemark. " + why,
                remedy);
    }

    static Finding rejoining(String slave) {
        return unknown(
                "rejoining",
                "Slave " + slave + " has not caught up with its master yet, because one of them has just started.",
                "Check again in 30 s.");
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
                "Start it again. If it runs, check whether it is paused or cut off. To stop expecting a replica that is gone for good, run "
                        + retire(broker));
    }

    /** Returns this finding with the rejection that explains it. */
    Finding because(RejectedClient rejection) {
        return new Finding(verdict, kind, cause + " " + rejection.cause(), rejection.remedy());
    }

    private static String retire(String broker) {
        return "'tidemark brokers retire " + ShellWord.quoted(broker) + "'.";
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
