package io.tidemark.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.remoting.ProcessorManager;
import java.util.concurrent.ThreadPoolExecutor;
import org.junit.jupiter.api.Test;

class BoltPropertiesTest {
    @Test
    void rareHeartbeatsDoNotGrowBoltsPool() throws Exception {
        BoltProperties.set();
        ThreadPoolExecutor pool = (ThreadPoolExecutor) new ProcessorManager().getDefaultExecutor();
        try {
            for (int heartbeat = 0; heartbeat < 30; heartbeat++) {
                pool.submit(() -> {}).get();
            }

            assertThat(pool.getPoolSize()).isEqualTo(2);
        } finally {
            pool.shutdown();
        }
    }
}
