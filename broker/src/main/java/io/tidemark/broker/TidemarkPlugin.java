package io.tidemark.broker;

import io.tidemark.broker.host.Installation;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.transaction.queue.DefaultTransactionalMessageCheckListener;

/**
 * The plug-in's entry point. RocketMQ has no interface for offset plug-ins, but every version loads a transaction check
 * listener from the class path and passes it the broker just before the broker starts. This listener installs the plug-in,
 * and replaces itself with the listener that the broker would otherwise use.
 */
public final class TidemarkPlugin extends DefaultTransactionalMessageCheckListener {
    @Override
    public void setBrokerController(BrokerController controller) {
        Installation.install(controller);
    }
}
