package io.tidemark.broker.host;

import java.util.List;
import java.util.Map;

/** A broker that has loaded its store. Only types of the JDK appear here, because its RocketMQ may have a class loader of its own. */
public interface InstallationTarget extends AutoCloseable {
    /** Installs a class loader's copy of the plug-in, as RocketMQ does. Returns the lines that the broker logs meanwhile. */
    List<String> install(ClassLoader plugin) throws ReflectiveOperationException;

    /** Returns the objects of that copy to which RocketMQ's objects refer, by the path to each. */
    Map<String, String> hooks(ClassLoader plugin) throws IllegalAccessException;

    /** Puts back RocketMQ's processor of {@code brokerStatus}, in which a failed installation shows its cause. */
    void removeStatusField();

    @Override
    void close();
}
