package io.tidemark.scenarios.traffic;

import java.nio.file.Path;
import java.util.List;
import org.apache.rocketmq.client.ClientConfig;

/**
 * The command line of a consumer process.
 *
 * @param address the name server, or the proxy for a gRPC client
 * @param withholding whether the process never acknowledges messages with {@link #WITHHOLD_TAG}
 */
record ConsumerArguments(
        Protocol protocol, String address, String topic, String group, Journal journal, boolean withholding) {

    static final String WITHHOLD_TAG = "withhold";

    /** Real groups have filters. This one passes all of the {@link Producer}'s messages. */
    static final String FILTER = Traffic.TAG + " || " + WITHHOLD_TAG;

    /** The line that a consumer process prints once it has started. */
    static final String STARTED = "consumer started";

    /** The file in its working directory that makes Java's gRPC consumer stop receiving. */
    static final String STUCK_FILE = "stuck";

    /** The time after which POP delivers an unacknowledged message again. The client accepts no less. */
    static final int INVISIBLE_MILLIS = 5_000;

    static ConsumerArguments parse(String[] words) {
        return new ConsumerArguments(
                Protocol.valueOf(words[0]),
                words[1],
                words[2],
                words[3],
                new Journal(Path.of(words[4])),
                Boolean.parseBoolean(words[5]));
    }

    /** Points a Remoting client at the name server, with timers that suit a short run on a busy machine. */
    void configure(ClientConfig client) {
        client.setNamesrvAddr(address);
        client.setClientIP("127.0.0.1");
        client.setPollNameServerInterval(500);
        client.setMqClientApiTimeout(20_000);
        client.setHeartbeatBrokerInterval(1_000);
    }

    List<String> words() {
        return List.of(
                protocol.name(), address, topic, group, journal.file().toString(), Boolean.toString(withholding));
    }
}
