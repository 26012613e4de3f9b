package io.tidemark.scenarios.cost;

import java.time.Duration;

/**
 * One period of sending or consuming at one broker.
 *
 * @param brokerCpu the CPU time of the broker's process, which includes {@code pluginCpu}
 * @param pluginCpu the CPU time of the plug-in's threads
 * @param slavePluginCpu the CPU time of the plug-in's threads in the slave; zero without a slave
 * @param tidemarkCpu the CPU time of the Tidemark node
 */
record Sample(
        long messages,
        Duration elapsed,
        Duration brokerCpu,
        Duration pluginCpu,
        Duration slavePluginCpu,
        Duration tidemarkCpu) {

    /** Returns what has been added since an earlier sample of the same totals. */
    Sample minus(Sample earlier) {
        return new Sample(
                messages - earlier.messages,
                elapsed.minus(earlier.elapsed),
                brokerCpu.minus(earlier.brokerCpu),
                pluginCpu.minus(earlier.pluginCpu),
                slavePluginCpu.minus(earlier.slavePluginCpu),
                tidemarkCpu.minus(earlier.tidemarkCpu));
    }

    double messagesPerSecond() {
        return messages * 1e9 / elapsed.toNanos();
    }

    double brokerMicrosPerMessage() {
        return brokerCpu.toNanos() / 1e3 / messages;
    }

    double pluginMillisPerSecond() {
        return pluginCpu.toNanos() * 1e3 / elapsed.toNanos();
    }

    double slavePluginMillisPerSecond() {
        return slavePluginCpu.toNanos() * 1e3 / elapsed.toNanos();
    }

    double tidemarkMillisPerSecond() {
        return tidemarkCpu.toNanos() * 1e3 / elapsed.toNanos();
    }
}
