package io.tidemark.raft.rpc;

import com.alipay.remoting.ProtocolCode;
import com.alipay.remoting.ProtocolManager;
import com.alipay.remoting.RemotingCommand;
import com.alipay.remoting.RemotingContext;
import com.alipay.remoting.rpc.protocol.RpcCommandCode;
import com.alipay.remoting.rpc.protocol.RpcProtocol;
import com.alipay.remoting.rpc.protocol.RpcProtocolV2;
import com.alipay.remoting.rpc.protocol.RpcResponseProcessor;
import java.util.concurrent.ExecutorService;

/**
 * Dispatches RPC responses to their callers' executors directly from the event loop. By default bolt goes through its
 * own pool first, which costs one more thread wake-up per entry and follower.
 */
final class PromptResponses extends RpcResponseProcessor {

    private static final PromptResponses INSTANCE = new PromptResponses();

    private PromptResponses() {}

    /** Replaces bolt's processor for all clients in this process. Call after a client has started. */
    static void install() {
        for (byte protocol : new byte[] {RpcProtocol.PROTOCOL_CODE, RpcProtocolV2.PROTOCOL_CODE}) {
            ProtocolManager.getProtocol(ProtocolCode.fromBytes(protocol))
                    .getCommandHandler()
                    .registerProcessor(RpcCommandCode.RPC_RESPONSE, INSTANCE);
        }
    }

    @Override
    public void process(RemotingContext context, RemotingCommand response, ExecutorService pool) {
        doProcess(context, response);
    }
}
