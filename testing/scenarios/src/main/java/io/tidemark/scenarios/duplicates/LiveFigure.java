package io.tidemark.scenarios.duplicates;

import io.tidemark.client.TidemarkException;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.Verdict;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.TakeoverRecord;
import io.tidemark.scenarios.run.VerdictWatch;
import io.tidemark.scenarios.traffic.Journal;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import java.time.Instant;
import java.util.List;

/**
 * Compares the repeats that {@code brokers check} predicts with those of two real kills. The first successor runs in full
 * mode. The second only observes, so its repeats are those without Tidemark.
 */
public record LiveFigure(Failure failure) implements Scenario {

    private static final int TOLERANCE_MESSAGES = 20;
    private static final int TOLERANCE_PERCENT = 20;

    /** The default of {@code tidemarkFlushIntervalMillis}. */
    private static final long FLUSH_PAUSE_MILLIS = 250;

    /**
     * @param forecast the last verdict before the kill
     * @param newest the number of messages that were consumed within one flush pause before the kill
     */
    private record Kill(Broker master, Broker successor, BrokerVerdict forecast, int repeated, int newest) {}

    @Override
    public String name() {
        return "figure-" + failure.argument();
    }

    @Override
    public String description() {
        return "the predicted repeats and the takeover record, in full and observe mode: " + failure.title();
    }

    @Override
    public void run(Stage stage) throws Exception {
        Deployment deployment = failure.start(stage).run(stage.side(BrokerKind.PLUGIN));
        VerdictWatch verdicts =
                new VerdictWatch(stage.tidemark(), deployment.repair().name());
        Report report = stage.report();

        Kill full = kill(report, deployment, verdicts, Verdict.PROTECTED);
        // A single broker's offsets wait for its next forced flush. The command names those repeats beside its figure.
        int inPause = failure == Failure.RESTART ? Math.min(full.newest(), full.repeated()) : 0;
        compare(
                report,
                "repeats with Tidemark, beside %d of a flush pause".formatted(inPause),
                full.forecast().repeatsWith(),
                full.repeated() - inPause);
        checkRecord(report, verdicts, full, "protected");
        compare(
                report,
                "repeats avoided, by the report",
                full.forecast().repeatsWithout() - full.forecast().repeatsWith(),
                GainFigure.avoided(stage));

        // The killed broker is the next successor.
        full.master().set("tidemarkMode", "observe");
        if (full.master().isRunning()) {
            full.master().stop();
            full.master().start();
        }
        Kill observed = kill(report, deployment, verdicts, Verdict.UNPROTECTED);
        compare(report, "repeats without Tidemark", observed.forecast().repeatsWithout(), observed.repeated());
        checkRecord(report, verdicts, observed, "observed");
    }

    private static Kill kill(Report report, Deployment deployment, VerdictWatch verdicts, Verdict expected)
            throws Exception {
        Traffic traffic = deployment.traffic();
        Broker master = deployment.repair();
        traffic.start();
        verdicts.await("the verdict is " + expected, verdict -> verdict.verdict() == expected);
        verdicts.takeRecords();

        // The figure grows with each message and drops at each save, so the kill directly follows the successor's
        // report.
        Instant due = deployment.awaitSave().plus(deployment.cycle().dividedBy(4));
        BrokerVerdict forecast = verdicts.await(
                "the successor reports",
                verdict -> VerdictWatch.hasReportedSince(
                        verdict.members().get(verdict.members().size() - 1), due));
        traffic.killWith(master);
        traffic.producer().stop();
        Journal journal = traffic.consumer().journal();
        Tally before = Tally.of(List.of(), journal.consumed());
        List<Journal.Delivery> deliveries = journal.deliveries();
        Instant last =
                Instant.ofEpochMilli(deliveries.get(deliveries.size() - 1).epochMillis());
        int newest = journal.since(last.minusMillis(FLUSH_PAUSE_MILLIS)).size();
        report.require(
                "the verdict at the kill is %s, with %d repeats without Tidemark and %d with it"
                        .formatted(forecast.verdict(), forecast.repeatsWithout(), forecast.repeatsWith()),
                forecast.verdict() == expected
                        && forecast.repeatsWith() >= 0
                        && forecast.repeatsWithout() > forecast.repeatsWith());

        Broker successor = deployment.recover();
        traffic.consumer().start();
        Tally after = traffic.drain(successor);
        traffic.consumer().kill();
        report.require(after.skipped() + " messages were skipped", after.skipped() == 0);
        return new Kill(master, successor, forecast, after.since(before).duplicates(), newest);
    }

    private static void compare(Report report, String what, long predicted, long actual) {
        long tolerance = Math.max(TOLERANCE_MESSAGES, actual * TOLERANCE_PERCENT / 100);
        long error = Math.abs(predicted - actual);
        report.count("%s: %d, predicted %d, off by %d".formatted(what, actual, predicted, error), error, tolerance);
    }

    private static void checkRecord(Report report, VerdictWatch verdicts, Kill kill, String outcome)
            throws TidemarkException {
        List<TakeoverRecord> records = verdicts.takeRecords();
        Report.requireEqual("the number of takeover records in " + records, records.size(), 1);
        TakeoverRecord record = records.get(0);
        String event = kill.master().equals(kill.successor()) ? "restart" : "promotion";
        report.require(
                "the history has the takeover from %s to %s: %s".formatted(record.from(), record.to(), record),
                record.equals(new TakeoverRecord(
                        event, kill.master().address(), kill.successor().address(), record.avoided(), outcome)));
    }
}
