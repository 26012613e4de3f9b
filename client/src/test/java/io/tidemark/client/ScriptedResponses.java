package io.tidemark.client;

import io.tidemark.core.protocol.ChangedResponseHeader;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RemotingCommand;
import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** A one-node cluster that gives prepared responses in order, and its client. Later requests get no response. */
final class ScriptedResponses implements AfterEachCallback {

    final ScriptedMember node = new ScriptedMember("n1");
    final TidemarkClient client = TidemarkClient.builder()
            .servers(node.address())
            .deadline(ScriptedCluster.LONG)
            .answerWait(ScriptedCluster.LONG)
            .resendUnknown(true)
            .build();

    private final Queue<ScriptedNode.Behaviour> responses = new ConcurrentLinkedQueue<>();

    ScriptedResponses() {
        node.leads();
        node.does((request, peer) -> {
            ScriptedNode.Behaviour next = responses.poll();
            if (next != null) {
                next.on(request, peer);
            }
        });
    }

    void succeed(long revision) {
        succeed(new ChangedResponseHeader(revision, 1).toFields(), new byte[0]);
    }

    void succeed(ExtFields fields, byte[] body) {
        responses.add((request, peer) -> peer.send(RemotingCommand.response(request, 0, null, fields, body)));
    }

    void fail(ErrorKind kind) {
        responses.add((request, peer) -> ScriptedMember.reject(request, peer, kind));
    }

    void respond(ScriptedNode.Behaviour response) {
        responses.add(response);
    }

    void disconnect() {
        responses.add((request, peer) -> peer.disconnect());
    }

    /** Returns a field of every request so far, with "" where it is absent. */
    List<String> sent(String field) {
        return node.requests().stream()
                .map(request -> request.extFields().getOr(field, ""))
                .toList();
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        client.close();
        node.close();
    }
}
