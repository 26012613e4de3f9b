package io.tidemark.scenarios.replicated;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Remoting;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** DLedger's request for a leadership transfer. The members are in the order of their ids. */
public record DLedgerTransfer(Remoting remoting, List<Broker> members) {
    private static final int LEADERSHIP_TRANSFER = 51005;
    private static final int SUCCESS = 200;
    private static final int NOT_LEADER = 404;
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern TERM = Pattern.compile("broker role change term=(\\d+)");

    /**
     * Returns whether the leader has stepped down. A transfer fails unless the successor catches up within a second.
     *
     * @param address the leader's address in {@code dLegerPeers}
     */
    public boolean request(Broker leader, String address, Broker successor) throws IOException {
        long term = leader.log().stream()
                .flatMap(line -> TERM.matcher(line).results())
                .mapToLong(match -> Long.parseLong(match.group(1)))
                .max()
                .orElseThrow();
        String from = "n" + members.indexOf(leader);
        String to = "n" + members.indexOf(successor);
        Map<String, ?> request =
                Map.of("group", leader.name(), "remoteId", from, "transferId", from, "transfereeId", to, "term", term);
        byte[] response = remoting.send(address, LEADERSHIP_TRANSFER, Map.of(), JSON.writeValueAsBytes(request))
                .getBody();
        int code = JSON.readTree(response).path("code").asInt();
        return code == SUCCESS || code == NOT_LEADER;
    }

    /** As above, for members that are connected without relays. */
    public boolean request(Broker leader, Broker successor) throws IOException {
        String peer = DLedgerGroup.settings(leader).getProperty("dLegerPeers").split(";", -1)[members.indexOf(leader)];
        return request(leader, peer.substring(peer.indexOf('-') + 1), successor);
    }
}
