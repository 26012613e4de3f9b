package io.tidemark.broker.host.replication;

import io.tidemark.broker.replica.Replication;
import java.util.Collections;
import java.util.Map;

/** A store without an HA service, as with {@code duplicationEnable=true}. */
public final class NoReplication implements Replication {
    @Override
    public String link() {
        return "";
    }

    @Override
    public Map<String, Long> peers() {
        return Collections.emptyMap();
    }
}
