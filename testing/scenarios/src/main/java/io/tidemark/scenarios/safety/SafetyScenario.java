package io.tidemark.scenarios.safety;

import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Tally;
import java.io.IOException;

/** One script that runs on a stock broker and on one with the plug-in, and the comparison of what their groups received. */
public record SafetyScenario(String name, String description, Repeats repeats, Setup setup, Script script)
        implements Scenario {

    /** Starts the stage. */
    public interface Setup {
        void start(Stage stage) throws IOException;
    }

    /** The events on one side. */
    public interface Script {
        Received run(Trial trial) throws Exception;
    }

    /** Creates a scenario with one Tidemark node. */
    public SafetyScenario(String name, String description, Repeats repeats, Script script) {
        this(name, description, repeats, stage -> stage.start(1), script);
    }

    @Override
    public void run(Stage stage) throws Exception {
        setup.start(stage);
        compare(stage.report(), name, repeats, stage.sideBySide(side -> script.run(new Trial(side))));
    }

    /** Adds a line to the results table, and fails the report if the plug-in did worse than stock. */
    static void compare(Report report, String label, Repeats repeats, Sides<Received> received) {
        Sides<Tally> tallies = received.map(Received::tally);
        report.compare(label, tallies);
        int missing = received.plugin().countMissing(received.stock());
        report.require("messages that only stock delivered: " + missing, missing == 0);
        // A stock broker that skips would hide the same skip of the plug-in from the comparison.
        report.require(
                "messages that stock skipped: " + tallies.stock().skipped(),
                tallies.stock().skipped() == 0);
        int stock = tallies.stock().duplicates();
        int plugin = tallies.plugin().duplicates();
        report.require(
                "repeated: stock %d, plug-in %d, expected %s".formatted(stock, plugin, repeats.expectation()),
                repeats.allows(stock, plugin));
    }
}
