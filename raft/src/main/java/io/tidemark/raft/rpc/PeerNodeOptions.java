package io.tidemark.raft.rpc;

import com.alipay.sofa.jraft.option.NodeOptions;
import org.jspecify.annotations.Nullable;

/**
 * JRaft's node options plus the TLS setup. JRaft passes them to {@link PeerRpcFactory}, which creates the node's
 * client.
 */
public final class PeerNodeOptions extends NodeOptions {

    private final @Nullable PeerTls tls;

    /** Creates the options; {@code tls} is null for plain connections. */
    public PeerNodeOptions(@Nullable PeerTls tls) {
        this.tls = tls;
    }

    @Nullable
    PeerTls tls() {
        return tls;
    }
}
