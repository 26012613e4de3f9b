package io.tidemark.server.access;

import io.tidemark.core.access.Permission;
import io.tidemark.core.protocol.InvalidFieldException;

/**
 * A permission that a request requires for a topic and a group, on any broker.
 *
 * @param topic the topic name, or "" for every topic
 * @param group the group name, or "" for every group
 */
public record Need(Permission permission, String topic, String group) {

    /** Returns text such as {@code COMMIT for orders@billing}, with names as written in the accounts file. */
    @Override
    public String toString() {
        return permission + " for " + shown(topic) + '@' + shown(group);
    }

    private static String shown(String name) {
        return name.isEmpty() ? "*" : InvalidFieldException.shown(name);
    }
}
