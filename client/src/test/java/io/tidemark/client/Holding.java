package io.tidemark.client;

import static org.awaitility.Awaitility.await;

import io.tidemark.client.ScriptedNode.Behaviour;
import io.tidemark.client.ScriptedNode.Peer;
import io.tidemark.core.protocol.RemotingCommand;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A member that withholds its responses until it is released. */
final class Holding {

    private record Held(RemotingCommand request, Peer peer) {}

    private final ScriptedMember member;
    private final Queue<Held> held = new ConcurrentLinkedQueue<>();
    private final Behaviour holding = (request, peer) -> held.add(new Held(request, peer));

    Holding(ScriptedMember member) {
        this.member = member;
        member.does(holding);
    }

    void awaitHeld(int requests) {
        await(requests + " requests").until(() -> held.size() >= requests);
    }

    /** Commits everything from now on, unless the test has changed the member's behavior meanwhile. */
    void release() throws IOException {
        member.doesInsteadOf(holding, member::commit);
        for (Held next = held.poll(); next != null; next = held.poll()) {
            member.commit(next.request(), next.peer());
        }
    }
}
