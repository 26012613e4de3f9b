package io.tidemark.scenarios.chaos;

import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.traffic.Workload;
import java.util.Map;

/**
 * The deployment of a chaos run.
 *
 * @param workload plain or delayed messages
 * @param brokerSettings further lines for each broker.conf
 */
public record Setup(Topology topology, Distribution release, Workload workload, Map<String, String> brokerSettings) {}
