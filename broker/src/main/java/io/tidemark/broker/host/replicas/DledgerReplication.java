package io.tidemark.broker.host.replicas;

import io.tidemark.broker.host.release.ReflectiveAccess;
import io.tidemark.broker.member.Replication;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/** The members of a DLedger group. Their links are their addresses in {@code dLegerPeers}. */
public final class DledgerReplication implements Replication {
    private final Object state;

    /** @param state DLedger's {@code MemberState} */
    public DledgerReplication(Object state) {
        this.state = state;
    }

    @Override
    public String link() {
        return ReflectiveAccess.isTrue(state, "isFollower") ? (String) ReflectiveAccess.get(state, "getSelfAddr") : "";
    }

    /** Only a leader knows which members respond. The others list all, so that they miss none once they lead. */
    @Override
    public Map<String, Long> peers() {
        Object self = ReflectiveAccess.get(state, "getSelfId");
        Map<?, ?> live = ReflectiveAccess.isTrue(state, "isLeader")
                ? (Map<?, ?>) ReflectiveAccess.getIfPresent(state, "getPeersLiveTable")
                : null;
        Map<String, Long> peers = new LinkedHashMap<>();
        ((Map<?, ?>) ReflectiveAccess.get(state, "getPeerMap")).forEach((id, address) -> {
            if (!id.equals(self) && (live == null || !Objects.equals(live.get(id), false))) {
                peers.put(address.toString(), System.nanoTime());
            }
        });
        return peers;
    }
}
