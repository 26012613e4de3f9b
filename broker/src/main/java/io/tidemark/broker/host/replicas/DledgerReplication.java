package io.tidemark.broker.host.replicas;

import io.tidemark.broker.host.release.Member;
import io.tidemark.broker.member.Replication;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/** The members of a DLedger group. Their links are their addresses in {@code dLegerPeers}. */
public final class DledgerReplication implements Replication {
    private final Object state;

    /** Takes DLedger's {@code MemberState}. */
    public DledgerReplication(Object state) {
        this.state = state;
    }

    @Override
    public String link() {
        return Member.FOLLOWS.isTrue(state) ? (String) Member.OWN_ADDRESS.get(state) : "";
    }

    /** Only a leader knows which members respond. The others list all, so that they miss none once they lead. */
    @Override
    public Map<String, Long> peers() {
        Object self = Member.OWN_ID.get(state);
        Map<?, ?> live = Member.LEADS.isTrue(state) ? (Map<?, ?>) Member.LIVE_PEERS.call(state) : null;
        Map<String, Long> peers = new LinkedHashMap<>();
        ((Map<?, ?>) Member.PEERS.get(state)).forEach((id, address) -> {
            if (!id.equals(self) && (live == null || !Objects.equals(live.get(id), false))) {
                peers.put(address.toString(), System.nanoTime());
            }
        });
        return peers;
    }
}
