package io.tidemark.cli.offset;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.client.TidemarkException;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;

/** The options that say by name of which group, topic and broker the positions are. */
final class NameOptions {

    @Spec(Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--group", paramLabel = "GROUP", description = "The consumer group.")
    private Optional<String> group = Optional.empty();

    @Option(names = "--topic", paramLabel = "TOPIC", description = "The topic.")
    private Optional<String> topic = Optional.empty();

    @Option(
            names = "--broker",
            paramLabel = "BROKER",
            description = "The broker that has the queues; without it, the cluster's default one.")
    private Optional<String> broker = Optional.empty();

    Optional<String> group() {
        return group;
    }

    Optional<String> topic() {
        return topic;
    }

    /** The group, without which the command makes no sense. */
    String requiredGroup() {
        return group.orElseThrow(() -> wrong("--group is missing"));
    }

    /** The topic, without which the command makes no sense. */
    String requiredTopic() {
        return topic.orElseThrow(() -> wrong("--topic is missing"));
    }

    /** The broker as it was called; empty when none was named. */
    Optional<String> broker() {
        return broker;
    }

    /** The broker that was named, as positions name it; empty when none was. */
    Optional<String> namedBroker(Servers servers) throws TidemarkException, CommandFailedException {
        return servers.brokerInPositions(broker);
    }

    /** @throws ParameterException says what is wrong with the command line */
    void require(boolean right, String otherwise) {
        if (!right) {
            throw wrong(otherwise);
        }
    }

    private ParameterException wrong(String problem) {
        return new ParameterException(spec.commandLine(), problem);
    }
}
