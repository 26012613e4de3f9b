package io.tidemark.broker.simulation;

/**
 * An entry of a message log. Its id is unique in a simulation, and stands for its bytes.
 *
 * @param queueId {@link #TOPIC_DELETED} for the deletion of the topic, which replicas follow like a message
 * @param index the number of messages before it in the log
 */
record Message(int id, String topic, int queueId, int index) {
    static final int TOPIC_DELETED = -1;
}
