package io.tidemark.broker.host.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.host.release.RocketMqVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.config.BrokerRole;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses a broker that is never started. */
class RocketMqLogTest {
    @ParameterizedTest
    @CsvSource({"false, 1000", "true, 0"})
    void anActingMastersLogCountsAsReplicatedButNotADeposedMasters(
            boolean hasController, long replicated, @TempDir Path directory) throws IOException {
        BrokerConfig broker = new BrokerConfig();
        broker.setNamesrvAddr("127.0.0.1:1");
        broker.setEnableControllerMode(hasController);
        MessageStoreConfig store = new MessageStoreConfig();
        store.setStorePathRootDir(directory.toString());
        store.setBrokerRole(BrokerRole.SLAVE);
        BrokerController controller =
                new BrokerController(broker, new NettyServerConfig(), new NettyClientConfig(), store);
        controller.getBrokerStatsManager().shutdown();
        controller.setMessageStore(
                new DefaultMessageStore(
                        store, controller.getBrokerStatsManager(), null, broker, new ConcurrentHashMap<>()) {
                    @Override
                    public long getMaxPhyOffset() {
                        return 1_000;
                    }
                });

        assertThat(new RocketMqLog(controller, RocketMqVersion.current(), 0).replicatedEnd())
                .isEqualTo(replicated);
    }
}
