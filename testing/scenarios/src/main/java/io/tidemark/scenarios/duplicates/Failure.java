package io.tidemark.scenarios.duplicates;

import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Protocol;
import io.tidemark.scenarios.traffic.Workload;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.client.exception.MQClientException;

/** The failures that are measured. All use RocketMQ 5.3, because a 5.5.0 slave fails to copy its master's offsets. */
public enum Failure {
    CONTROLLER("controller", "controller switch-over"),
    ALL_ACK("all-ack", "controller switch-over, allAckInSyncStateSet"),
    DELAYED("delayed", "controller switch-over, delayed messages"),
    SLAVE("slave", "master dies, consumers read its slave"),
    RESTART("restart", "restart of a single broker"),
    POWER_CUT("power-cut", "power cut of a single broker"),
    PARTITION("partition", "master is cut off from its controller"),
    SURVIVING_PUSH("surviving-push", "switch-over, push consumer survives"),
    SURVIVING_POP("surviving-pop", "switch-over, POP consumer survives"),
    SURVIVING_DELAYED("surviving-delayed", "switch-over, delayed messages, consumer survives");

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

    boolean consumerSurvives() {
        return this == SURVIVING_PUSH || this == SURVIVING_POP || this == SURVIVING_DELAYED;
    }

    /** Starts the stage, and returns the script that starts one side's brokers on it. */
    Stage.Script<Deployment> start(Stage stage) throws IOException {
        if (this == RESTART || this == POWER_CUT) {
            stage.start(3, Distribution.V5_3, Map.of());
            return this::singleBroker;
        }
        Replication replication =
                this == SLAVE ? new Replication.MasterAndSlave(false) : Replication.Controller.onFreePort(false);
        stage.start(3, Distribution.V5_3, replication.nameServerSettings());
        return side -> replicatedBrokers(side, replication);
    }

    private Deployment singleBroker(Side side) throws IOException, MQClientException {
        Broker broker = side.broker("broker", Distribution.V5_3, JavaRuntime.current());
        return new SingleBroker(side, broker, this == POWER_CUT ? Fault.powerCut(broker) : Fault.KILL_BOTH);
    }

    private Deployment replicatedBrokers(Side side, Replication replication) throws IOException, MQClientException {
        side.use(this == DELAYED || this == SURVIVING_DELAYED ? Workload.DELAYED : Workload.PLAIN);
        List<Broker> members = replication.installMembers(side);
        Protocol protocol = this == SURVIVING_POP ? Protocol.POP : Protocol.PULL;
        if (protocol == Protocol.POP) {
            members.forEach(member -> member.set("timerWheelEnable", true));
        }
        if (this == ALL_ACK) {
            members.forEach(member -> member.set("allAckInSyncStateSet", true));
        }
        Fault fault = switch (this) {
            case PARTITION -> new Partition(side, (Replication.Controller) replication, members);
            case SURVIVING_PUSH -> new LaggingSlave(side.stage());
            default -> consumerSurvives() ? Fault.KILL_MASTER : Fault.KILL_BOTH;
        };
        return new ReplicatedBrokers(side, replication, members, protocol, fault);
    }
}
