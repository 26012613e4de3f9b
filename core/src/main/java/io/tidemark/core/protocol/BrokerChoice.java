package io.tidemark.core.protocol;

/** Validates a request's broker scope: it may set {@code bname} or {@code allBrokers=true}, but not both. */
final class BrokerChoice {

    private BrokerChoice() {}

    /** @throws InvalidFieldException if both are set */
    static void requireOne(String brokerName, boolean allBrokers) {
        if (allBrokers && !brokerName.isEmpty()) {
            throw InvalidFieldException.bad(
                    FieldName.BROKER_NAME,
                    brokerName,
                    "no broker name together with " + FieldName.ALL_BROKERS + "=true");
        }
    }
}
