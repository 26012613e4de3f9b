package io.tidemark.rocketmq;

/** A way in which an application sets up its consumer and its store. */
enum ConsumerKind {
    PUSH,
    ORDERLY,
    PULL,
    LITE_SUBSCRIBED,
    LITE_ASSIGNED,
    NAMESPACE,
    /** The store's group lacks the consumer's namespace. */
    NAMESPACE_OMITTED,
    /** The application wraps the store in an object of its own. */
    WRAPPED,
    /** The store is wrapped and has another group's name, so it cannot identify its consumer. */
    HIDDEN,
    LITE_HIDDEN,
    /** The broker responds to the store's offset queries with an error. */
    REJECTED;

    static final String NAMESPACE_NAME = "staging";

    boolean isLite() {
        return this == LITE_SUBSCRIBED || this == LITE_ASSIGNED || this == LITE_HIDDEN;
    }

    boolean hasNamespace() {
        return this == NAMESPACE || this == NAMESPACE_OMITTED;
    }

    boolean isHidden() {
        return this == HIDDEN || this == LITE_HIDDEN;
    }

    /** Returns whether the store cannot learn the broker's offset. */
    boolean waits() {
        return isHidden() || this == REJECTED;
    }

    /** Returns the name, without a namespace, of the group that moves to Tidemark or of its stock twin. */
    String group(String topic, boolean moves) {
        return topic + "-" + this + (moves ? "-moved" : "-stock");
    }

    /** Returns the name of a topic or group as the broker has it. */
    String qualified(String name) {
        return hasNamespace() ? NAMESPACE_NAME + "%" + name : name;
    }

    /** Returns the group that the application passes to the store. */
    String storeGroup(String topic) {
        String group = group(topic, true);
        return isHidden() ? group + "-misnamed" : this == NAMESPACE ? qualified(group) : group;
    }
}
