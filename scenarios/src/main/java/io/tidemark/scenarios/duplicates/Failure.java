package io.tidemark.scenarios.duplicates;

import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Workload;
import java.io.IOException;
import java.util.Map;

/** The failures that are measured. All use RocketMQ 5.3, because a 5.5.0 slave fails to copy its master's offsets. */
public enum Failure {
    CONTROLLER("controller", "controller switch-over"),
    DELAYED("delayed", "controller switch-over, delayed messages"),
    SLAVE("slave", "master dies, consumers read its slave"),
    RESTART("restart", "restart of a single broker");

    private final String argument;
    private final String title;

    Failure(String argument, String title) {
        this.argument = argument;
        this.title = title;
    }

    /** Returns the name on the command line. */
    public String argument() {
        return argument;
    }

    String title() {
        return title;
    }

    /** Starts the stage, and returns the script that starts one side's brokers on it. */
    Stage.Script<Deployment> start(Stage stage) throws IOException {
        if (this == RESTART) {
            stage.start(3, Distribution.V5_3, Map.of());
            return SingleBroker::new;
        }
        Replication replication =
                this == SLAVE ? new Replication.MasterAndSlave(false) : Replication.Controller.onFreePort(false);
        stage.start(3, Distribution.V5_3, replication.nameServerSettings());
        return side -> {
            side.use(this == DELAYED ? Workload.DELAYED : Workload.PLAIN);
            return new ReplicatedBrokers(side, replication);
        };
    }
}
