package io.tidemark.client;

import java.util.List;

/**
 * The RocketMQ brokers that store their offsets in the cluster through the broker plug-in.
 *
 * @param supported whether brokers can attach; false only on nodes of 0.8.0 below format level 3
 * @param brokers the attached and detached brokers, ordered by name
 */
public record BrokerList(boolean supported, List<BrokerStatus> brokers) {

    public BrokerList {
        brokers = List.copyOf(brokers);
    }
}
