package io.tidemark.scenarios.chaos;

import static io.tidemark.scenarios.rocketmq.Installation.HOST;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Remoting;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/** The requests with which an operator inspects and starts elections. */
record Elections(Remoting remoting, Replication replication, Network network, List<Broker> members) {

    private static final int DLEDGER_LEADERSHIP_TRANSFER = 51005;
    private static final int DLEDGER_SUCCESS = 200;
    private static final int DLEDGER_NOT_LEADER = 404;
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern TERM = Pattern.compile("broker role change term=(\\d+)");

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
            master.process().await(master + " gives up its leadership", () -> transfer(master, successor));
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

    /** Returns whether the leader has stepped down. A transfer fails unless the successor catches up within a second. */
    private boolean transfer(Broker leader, Broker successor) throws IOException {
        long term = leader.log().stream()
                .flatMap(line -> TERM.matcher(line).results())
                .mapToLong(match -> Long.parseLong(match.group(1)))
                .max()
                .orElseThrow();
        String from = "n" + members.indexOf(leader);
        String to = "n" + members.indexOf(successor);
        Map<String, ?> request =
                Map.of("group", leader.name(), "remoteId", from, "transferId", from, "transfereeId", to, "term", term);
        byte[] response = remoting.send(
                        network.dledgerAddress(leader),
                        DLEDGER_LEADERSHIP_TRANSFER,
                        Map.of(),
                        JSON.writeValueAsBytes(request))
                .getBody();
        int code = JSON.readTree(response).path("code").asInt();
        return code == DLEDGER_SUCCESS || code == DLEDGER_NOT_LEADER;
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
