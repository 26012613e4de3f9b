package io.tidemark.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OpenAppendsTest {

    private final OpenAppends appends = new OpenAppends();
    private final List<Runnable> handedOver = new ArrayList<>();
    private int handled;

    @Test
    void onlyASuccessIsHandledAtOnce() {
        appends.sent();
        appends.sent();

        end(true);
        assertThat(handled).isOne();
        end(false);

        assertThat(handled).isOne();
        assertThat(handedOver).hasSize(1);
    }

    @Test
    void responsesOfAFollowerThatIsBehindAreHandedOverUntilTheReplicatorHasHandledThem() {
        for (int i = 0; i <= OpenAppends.FEW; i++) {
            appends.sent();
        }

        end(true);
        end(true);
        assertThat(handled).isZero();
        handedOver.forEach(Runnable::run);
        end(true);

        assertThat(handled).isEqualTo(3);
        assertThat(handedOver).hasSize(2);
    }

    private void end(boolean isSuccess) {
        appends.ended(isSuccess, handedOver::add, () -> handled++);
    }
}
