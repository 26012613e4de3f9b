package io.tidemark.table.command;

import io.tidemark.table.BrokerRows;
import io.tidemark.table.Claim;

/**
 * A command whose effect depends on a broker's {@link Claim}. Every node checks the claim when it applies the entry, so
 * a delayed command is fenced too. A rejected command changes nothing.
 */
public sealed interface BrokerCommand extends Command, Decided
        permits ClaimBroker, ForgetBroker, WriteBrokerOffsets, AdvanceBrokerOffsets, NoteBroker {

    /** Returns the broker's name in the table; "" for the default broker. */
    String broker();

    /** Returns the rows that the command writes. */
    default BrokerRows rows() {
        return BrokerRows.none(broker());
    }
}
