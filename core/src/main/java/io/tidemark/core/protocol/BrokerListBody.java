package io.tidemark.core.protocol;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The JSON body of a successful response to {@link RequestCode#LIST_BROKERS}: the brokers that have a claim. Decoders
 * skip unknown members.
 *
 * @param supported false only from a node of 0.8.0 below format level 3
 * @param brokers the brokers, sorted by name
 */
public record BrokerListBody(boolean supported, List<Broker> brokers) {

    public BrokerListBody {
        brokers = List.copyOf(brokers);
    }

    /**
     * One broker's claim, as the responding node sees it.
     *
     * @param broker the broker's name; never empty, because the default broker has its configured name here
     * @param defaultBroker whether this is the default broker, whose positions name no broker
     * @param attached whether the broker has written recently, and has not reported a clean stop
     * @param owner the address of the process that holds the claim
     * @param epoch RocketMQ's master epoch or DLedger term; 0 if the broker has neither
     * @param acting whether the owner is a slave acting as master
     * @param token the revision at which the claim was made
     * @param lastWriteAgeMillis the time since the claim or its last write
     * @param skipped the number of the broker's positions that Tidemark rejected
     * @param unseenChanges the number of changes made in Tidemark that the broker has not confirmed yet
     * @param observing whether the broker applies no changes made in Tidemark; encoded only if true
     * @param noticeKind the kind of the broker's latest notice; null, like the next two, if it has sent none
     * @param notice the text of that notice
     * @param noticeAgeMillis the time since that notice
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Broker(
            String broker,
            boolean defaultBroker,
            boolean attached,
            String owner,
            long epoch,
            boolean acting,
            long token,
            long lastWriteAgeMillis,
            long skipped,
            long unseenChanges,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean observing,
            @Nullable String noticeKind,
            @Nullable String notice,
            @Nullable Long noticeAgeMillis) {

        public Broker {
            Objects.requireNonNull(broker, "broker");
            Objects.requireNonNull(owner, "owner");
        }

        /** Creates a broker that is not observing and has no notice. */
        public Broker(
                String broker,
                boolean defaultBroker,
                boolean attached,
                String owner,
                long epoch,
                boolean acting,
                long token,
                long lastWriteAgeMillis,
                long skipped,
                long unseenChanges) {
            this(
                    broker,
                    defaultBroker,
                    attached,
                    owner,
                    epoch,
                    acting,
                    token,
                    lastWriteAgeMillis,
                    skipped,
                    unseenChanges,
                    false,
                    null,
                    null,
                    null);
        }

        /** Returns a copy with this value of {@link #observing}. */
        public Broker withObserving(boolean value) {
            return new Broker(
                    broker,
                    defaultBroker,
                    attached,
                    owner,
                    epoch,
                    acting,
                    token,
                    lastWriteAgeMillis,
                    skipped,
                    unseenChanges,
                    value,
                    noticeKind,
                    notice,
                    noticeAgeMillis);
        }

        /** Returns a copy that is not attached. */
        public Broker detached() {
            return new Broker(
                    broker,
                    defaultBroker,
                    false,
                    owner,
                    epoch,
                    acting,
                    token,
                    lastWriteAgeMillis,
                    skipped,
                    unseenChanges,
                    observing,
                    noticeKind,
                    notice,
                    noticeAgeMillis);
        }

        /** Returns a copy with this notice. */
        public Broker withNotice(String kind, String text, long ageMillis) {
            return new Broker(
                    broker,
                    defaultBroker,
                    attached,
                    owner,
                    epoch,
                    acting,
                    token,
                    lastWriteAgeMillis,
                    skipped,
                    unseenChanges,
                    observing,
                    kind,
                    text,
                    ageMillis);
        }
    }

    public byte[] encode() {
        return JsonBody.encode(this);
    }

    /**
     * Decodes a body.
     *
     * @throws InvalidFieldException if the body is malformed
     */
    public static BrokerListBody decode(byte[] bytes) {
        return JsonBody.decode(bytes, BrokerListBody.class, "not a list of brokers");
    }
}
