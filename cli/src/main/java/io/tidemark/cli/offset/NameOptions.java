package io.tidemark.cli.offset;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.plan.PositionChoice;
import io.tidemark.client.TidemarkException;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;
import picocli.CommandLine.TypeConversionException;

/** The options that select positions by group, topic and broker. */
final class NameOptions {

    @Spec(Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = {"-g", "--group"},
            paramLabel = "GROUP",
            description = "The consumer group.")
    private Optional<String> group = Optional.empty();

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "TOPIC",
            converter = TopicConverter.class,
            description = "The topic.")
    private Optional<String> topic = Optional.empty();

    @Option(
            names = {"-b", "--broker"},
            paramLabel = "BROKER",
            description =
                    "The broker that hosts the queues. Default: the cluster's default broker, unless the command states otherwise.")
    private Optional<String> broker = Optional.empty();

    /** The groups that a command has selected instead of {@code --group}, or empty for all. */
    private Optional<Set<String>> among = Optional.empty();

    void restrictTo(Set<String> groups) {
        among = Optional.of(groups);
    }

    /** Returns the selected positions on one broker, or on all. */
    PositionChoice on(Optional<String> onBroker, Set<Integer> queues) {
        return new PositionChoice(group, topic, onBroker, queues, among);
    }

    Optional<String> group() {
        return group;
    }

    Optional<String> topic() {
        return topic;
    }

    /** Returns the group, or fails if {@code --group} is missing. */
    String requiredGroup() {
        return group.orElseThrow(() -> wrong("--group is missing"));
    }

    /** Returns the topic, or fails if {@code --topic} is missing. */
    String requiredTopic() {
        return topic.orElseThrow(() -> wrong("--topic is missing"));
    }

    /** Returns the broker as the user typed it, or empty without {@code --broker}. */
    Optional<String> broker() {
        return broker;
    }

    /** Returns the broker as position keys store it, or empty without {@code --broker}. */
    Optional<String> namedBroker(Servers servers) throws TidemarkException, CommandFailedException {
        return servers.brokerInPositions(broker);
    }

    /** Returns the selected positions, which are those on all brokers without {@code --broker}. */
    PositionChoice onAnyBroker(Servers servers, QueueOption queues) throws TidemarkException, CommandFailedException {
        return on(namedBroker(servers), queues.queues());
    }

    /** Throws a {@link ParameterException} with the given message unless the condition holds. */
    void require(boolean right, String otherwise) {
        if (!right) {
            throw wrong(otherwise);
        }
    }

    private ParameterException wrong(String problem) {
        return new ParameterException(spec.commandLine(), problem);
    }

    /** Rejects Kafka's form {@code TOPIC:0,1} with the options to use instead. */
    static final class TopicConverter implements ITypeConverter<String> {

        @Override
        public String convert(String text) {
            if (text.matches("[^:]+:[0-9,]+")) {
                throw new TypeConversionException("'" + text + "', expected --topic " + text.replace(":", " --queue "));
            }
            return text;
        }
    }
}
