package io.tidemark.bench.micro;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.Map;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.store.config.MessageStoreConfig;

/** RocketMQ's own {@link ConsumerOffsetManager} with its default settings, outside a broker. */
final class RocketMqOffsets {

    static {
        // The broker's own configuration would create log files in the user's home directory.
        System.setProperty("rmq.logback.configurationFile", "io/tidemark/bench/micro/rocketmq-logback.xml");
    }

    private final MessageStoreConfig store = new MessageStoreConfig();
    private final ConsumerOffsetManager manager = new ConsumerOffsetManager(controllerWith(store));

    /** Returns a controller that has only settings. Its constructor is skipped, because that starts threads. */
    private static BrokerController controllerWith(MessageStoreConfig store) {
        try {
            Class<?> unsafe = Class.forName("sun.misc.Unsafe");
            Object controller = unsafe.getMethod("allocateInstance", Class.class)
                    .invoke(field(unsafe, "theUnsafe").get(null), BrokerController.class);
            field(BrokerController.class, "brokerConfig").set(controller, new BrokerConfig());
            field(BrokerController.class, "messageStoreConfig").set(controller, store);
            return (BrokerController) controller;
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot create a BrokerController without its constructor", e);
        }
    }

    private static Field field(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    /** Commits all positions of the set, and returns this table. */
    RocketMqOffsets fill(PositionSet set) {
        for (int position = 0; position < set.size(); position++) {
            commit(set, position, 0);
        }
        return this;
    }

    /** Commits a position's first offset plus {@code consumed}. RocketMQ logs a warning if an offset moves back. */
    void commit(PositionSet set, int position, long consumed) {
        manager.commitOffset(
                "benchmark",
                set.group(position),
                set.topic(position),
                set.queueId(position),
                set.offset(position) + consumed);
    }

    /** Returns the live table. */
    Map<String, ? extends Map<Integer, Long>> rows() {
        return manager.getOffsetTable();
    }

    /** Writes {@code config/consumerOffset.json} in the directory, and forces it to the disk. */
    void persist(Path directory) {
        store.setStorePathRootDir(directory.toString());
        manager.persist();
    }

    /** Replaces the table with the one that was persisted in the directory. */
    void load(Path directory) throws IOException {
        store.setStorePathRootDir(directory.toString());
        if (!manager.load() || rows().isEmpty()) {
            throw new IOException("RocketMQ loaded no offsets from " + directory);
        }
    }
}
