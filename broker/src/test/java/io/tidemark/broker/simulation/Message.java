package io.tidemark.broker.simulation;

/**
 * An entry of a message log. Its id is unique in a simulation, and stands for its bytes.
 *
 * @param queueId {@link #TOPIC_DELETED} for the deletion of the topic, which replicas follow like a message
 */
record Message(int id, String topic, int queueId) {
    static final int TOPIC_DELETED = -1;
}
