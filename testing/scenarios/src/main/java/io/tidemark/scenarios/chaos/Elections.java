package io.tidemark.scenarios.chaos;

import static io.tidemark.scenarios.rocketmq.Installation.HOST;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.scenarios.replicated.DLedgerTransfer;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Remoting;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/** The requests with which an operator inspects and starts elections. */
record Elections(Remoting remoting, Replication replication, Network network, List<Broker> members) {

    /** Returns false while a controller would not elect some member. */
    boolean allAreEligible() throws IOException {
        return !(replication instanceof Replication.Controller controller)
                || syncStateSet(controller).size() == members.size();
    }

    /** Starts the election of another master. DLedger may elect the third member instead. */
    void request(Broker master, Broker successor) throws IOException {
        if (replication instanceof Replication.Controller controller) {
            // There are two members, so the other id is that of the successor.
            String masterId = remoting.call(address(controller), RequestCode.CONTROLLER_GET_REPLICA_INFO, brokerName())
                    .getExtFields()
                    .get("masterBrokerId");
            for (JsonNode id : syncStateSet(controller)) {
                if (!id.asText().equals(masterId)) {
                    elect(controller, successor.name(), id.asLong());
                }
            }
        } else {
            DLedgerTransfer transfer = new DLedgerTransfer(remoting, members);
            master.process()
                    .await(
                            master + " gives up its leadership",
                            () -> transfer.request(master, network.dledgerAddress(master), successor));
        }
    }

    private void elect(Replication.Controller controller, String name, long brokerId) throws IOException {
        remoting.call(
                address(controller),
                RequestCode.CONTROLLER_ELECT_MASTER,
                Map.of(
                        "clusterName",
                        "cluster-" + name,
                        "brokerName",
                        name,
                        "brokerId",
                        brokerId,
                        "designateElect",
                        true));
    }

    private JsonNode syncStateSet(Replication.Controller controller) throws IOException {
        return controller.syncStateSet(remoting, members.get(0).name());
    }

    private Map<String, String> brokerName() {
        return Map.of("brokerName", members.get(0).name());
    }

    private static String address(Replication.Controller controller) {
        return HOST + ":" + controller.port();
    }
}
