package io.tidemark.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeaderConnectionTest {

    private final LeaderConnection connection = new LeaderConnection();
    private final LeaderConnection.Link first = new LeaderConnection.Link();
    private final LeaderConnection.Link second = new LeaderConnection.Link();
    private final List<String> events = new ArrayList<>();

    @BeforeEach
    void watch() {
        connection.watch("group", new LeaderConnection.Listener() {
            @Override
            public void opened() {
                events.add("opened");
            }

            @Override
            public void closed(long term) {
                events.add("closed " + term);
            }
        });
    }

    @Test
    void theEndIsReportedOnceAndAfterTheQueuedRequests() {
        List<Runnable> queue = new ArrayList<>();
        connection.dispatchedTo(queue::add);
        connection.received("group", 1, first);
        connection.received("group", 3, first);
        connection.ended(first);
        connection.received("group", 3, first);
        assertThat(events).containsExactly("opened", "opened");

        queue.forEach(Runnable::run);

        assertThat(events).containsExactly("opened", "opened", "closed 3");
    }

    @Test
    void aLateRequestOnAReplacedConnectionIsNoLoss() {
        connection.received("group", 1, first);
        connection.ended(first);
        connection.received("group", 1, second);
        connection.received("group", 1, first);

        assertThat(events).containsExactly("opened", "closed 1", "opened");
    }

    @Test
    void formerLeadersAndOtherGroupsAreIgnored() {
        connection.received("group", 1, first);
        connection.received("group", 2, second);
        connection.received("group", 1, first);
        connection.received("other", 9, first);
        connection.ended(first);

        assertThat(events).containsExactly("opened", "opened");
    }
}
