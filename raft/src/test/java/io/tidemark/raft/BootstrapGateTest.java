package io.tidemark.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BootstrapGateTest {

    private long nanos;
    private final BootstrapGate gate = new BootstrapGate(() -> nanos);
    private final List<String> responses = new ArrayList<>();

    private void request() {
        gate.request(new AdminListener() {
            @Override
            public void completed(boolean done, String remark) {
                responses.add((done ? "done: " : "again: ") + remark);
            }

            @Override
            public void failed(StoreFailure failure) {
                responses.add(failure.kind() + ": " + failure.remark());
            }
        });
    }

    @Test
    void aRequestLapsesUnlessItIsRepeated() {
        gate.accept("waiting for n2");
        assertThat(gate.isRequested()).isFalse();

        request();
        assertThat(gate.isRequested()).isTrue();
        assertThat(responses).containsExactly("again: waiting for n2");

        nanos += BootstrapGate.REQUEST_LIFETIME.toNanos();
        assertThat(gate.isRequested()).isFalse();
    }

    @Test
    void aRequestCountsOnlyWhileTheNodeIsEmptyAndKnowsNoCluster() {
        request();
        assertThat(gate.isRequested()).isFalse();

        gate.accept("waiting");
        request();
        gate.clusterExists("c1");
        request();
        assertThat(gate.isRequested()).isFalse();

        gate.reject("not empty");
        request();
        assertThat(gate.isRequested()).isFalse();
        assertThat(responses).endsWith("done: cluster c1 exists", "REFUSED: not empty");
    }
}
