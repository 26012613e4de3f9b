package io.tidemark.scenarios.progress;

/** How the master of a {@link ProgressScenario} is replaced after it has been killed. */
enum Failure {
    RESTART("restart", "the broker is killed and restarted"),
    CONTROLLER("controller", "the master is killed, and a controller elects its slave"),
    OUTAGE("outage", "Tidemark and the master are killed, and a controller elects its slave"),
    LAGGING("lagging", "a controller elects a slave that has the pending messages, but not their copies");

    final String label;
    final String description;

    Failure(String label, String description) {
        this.label = label;
        this.description = description;
    }
}
