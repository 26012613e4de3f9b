package io.tidemark.scenarios.traffic;

import java.nio.file.Path;
import java.util.List;

/**
 * The command line of a consumer process.
 *
 * @param address the name server, or the proxy for {@link Protocol#GRPC}
 * @param withholding whether the process never acknowledges messages with {@link #WITHHOLD_TAG}
 */
record ConsumerArguments(
        Protocol protocol, String address, String topic, String group, Journal journal, boolean withholding) {

    static final String WITHHOLD_TAG = "withhold";

    /** The line that a consumer process prints once it has started. */
    static final String STARTED = "consumer started";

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

    List<String> words() {
        return List.of(
                protocol.name(), address, topic, group, journal.file().toString(), Boolean.toString(withholding));
    }
}
