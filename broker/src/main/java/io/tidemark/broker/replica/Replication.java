package io.tidemark.broker.replica;

import java.util.Collections;
import java.util.Map;

/** RocketMQ's replication connections, as this replica sees them. */
public interface Replication {
    /** Of a store without an HA service, as with {@code duplicationEnable=true}. */
    Replication NONE = Collections::emptyMap;

    /** Returns a slave's own end of its connection to the master, as host:port; "" if there is none. */
    default String link() {
        return "";
    }

    /** Returns the other ends of the connections, each with a number that changes whenever that end sends something. */
    Map<String, Long> peers();
}
