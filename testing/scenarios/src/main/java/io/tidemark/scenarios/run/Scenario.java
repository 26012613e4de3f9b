package io.tidemark.scenarios.run;

/** A sequence of events in a RocketMQ deployment, with checks. */
public interface Scenario {

    /** Returns the name on the command line, which is also the name of the scenario's directory. */
    String name();

    /** Returns one line for {@code scripts/dev/scenarios list}. */
    String description();

    /** Runs the scenario and adds its results to the stage's report. An exception fails the scenario. */
    void run(Stage stage) throws Exception;
}
