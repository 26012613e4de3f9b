package io.tidemark.server.access;

import io.tidemark.core.access.Account;
import io.tidemark.core.access.Permission;
import io.tidemark.core.protocol.InvalidFieldException;

/**
 * A permission that a request requires for a topic and a group, on any broker.
 *
 * @param topic the topic name, or "" for every topic
 * @param group the group name, or "" for every group
 * @param broker if not "", an account whose brokers entry matches this name does not need the permission
 */
public record Need(Permission permission, String topic, String group, String broker) {

    public Need(Permission permission, String topic, String group) {
        this(permission, topic, group, "");
    }

    boolean isMetBy(Account account) {
        return (!broker.isEmpty() && account.mayActAs(broker)) || account.may(permission, topic, group);
    }

    /** Returns text such as {@code COMMIT for orders@billing}, with names as written in the accounts file. */
    @Override
    public String toString() {
        return permission + " for " + shown(topic) + '@' + shown(group)
                + (broker.isEmpty() ? "" : " or a brokers entry for " + shown(broker));
    }

    private static String shown(String name) {
        return name.isEmpty() ? "*" : InvalidFieldException.shown(name);
    }
}
