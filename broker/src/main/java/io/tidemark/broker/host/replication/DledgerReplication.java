package io.tidemark.broker.host.replication;

import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.replica.Replication;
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
        return Symbol.FOLLOWS.isTrue(state) ? (String) Symbol.OWN_ADDRESS.get(state) : "";
    }

    /** Only a leader knows which members respond. The others list all, so that they miss none once they lead. */
    @Override
    public Map<String, Long> peers() {
        Object self = Symbol.OWN_ID.get(state);
        Map<?, ?> live = Symbol.LEADS.isTrue(state) ? (Map<?, ?>) Symbol.LIVE_PEERS.call(state) : null;
        Map<String, Long> peers = new LinkedHashMap<>();
        ((Map<?, ?>) Symbol.PEERS.get(state)).forEach((id, address) -> {
            if (!id.equals(self) && (live == null || !Objects.equals(live.get(id), false))) {
                peers.put(address.toString(), System.nanoTime());
            }
        });
        return peers;
    }
}
