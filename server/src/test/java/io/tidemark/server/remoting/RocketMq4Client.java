package io.tidemark.server.remoting;

import io.netty.util.internal.logging.InternalLoggerFactory;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The offset store of RocketMQ 4's consumers, from the released jars. They have the same class names as RocketMQ 5's, so they
 * run in a class loader of their own and are called by reflection. Thread-safe.
 */
public final class RocketMq4Client implements AutoCloseable {

    /** What the offset store returns for a position that was never committed. */
    public static final long NEVER_COMMITTED = -1;

    /** What it returns after a transport failure; the consumer then tries again. */
    public static final long UNKNOWN = -2;

    private static final String PACKAGE = "org.apache.rocketmq.";

    /** Filled by the build. */
    private static final Path JARS = Path.of("target", "rocketmq4-client");

    private final URLClassLoader loader = new JarsFirstLoader(jars());
    private final Object instance;

    /**
     * Starts the transport alone, without the threads that rebalance and poll routes.
     *
     * @param nameServer host:port of a node
     * @param accessKey the account that signs the requests; "" signs with an empty key
     */
    public RocketMq4Client(String nameServer, String accessKey, String secretKey)
            throws IOException, ReflectiveOperationException {
        keepNettysLogging();
        Object config = type("client.ClientConfig").getConstructor().newInstance();
        config.getClass().getMethod("setNamesrvAddr", String.class).invoke(config, nameServer);
        Object credentials = type("acl.common.SessionCredentials")
                .getConstructor(String.class, String.class)
                .newInstance(accessKey, secretKey);
        Object signer = type("acl.common.AclClientRPCHook")
                .getConstructor(credentials.getClass())
                .newInstance(credentials);
        instance = type("client.impl.factory.MQClientInstance")
                .getConstructor(config.getClass(), int.class, String.class, type("remoting.RPCHook"))
                .newInstance(config, 0, "rocketmq4", signer);
        callTransport("start");
    }

    /** Gives the client the address of a broker, as a name server would. */
    public void addRoute(String broker, String address) throws ReflectiveOperationException {
        Field routes = instance.getClass().getDeclaredField("brokerAddrTable");
        routes.setAccessible(true);
        Map.class
                .getMethod("put", Object.class, Object.class)
                .invoke(routes.get(instance), broker, new HashMap<>(Map.of(0L, address)));
    }

    /** Reads an offset as a consumer does when it gets a queue. */
    public long readOffset(String broker, String topic, String group, int queueId) throws ReflectiveOperationException {
        Object store = type("client.consumer.store.RemoteBrokerOffsetStore")
                .getConstructor(instance.getClass(), String.class)
                .newInstance(instance, group);
        Object queue = type("common.message.MessageQueue")
                .getConstructor(String.class, String.class, int.class)
                .newInstance(topic, broker, queueId);
        Class<?> readType = type("client.consumer.store.ReadOffsetType");
        return (Long) store.getClass()
                .getMethod("readOffset", queue.getClass(), readType)
                .invoke(store, queue, readType.getField("READ_FROM_STORE").get(null));
    }

    @Override
    public void close() throws IOException, ReflectiveOperationException {
        callTransport("shutdown");
        loader.close();
    }

    /** RocketMQ redirects Netty's logging once, for the whole JVM, to classes that cannot be loaded after {@link #close}. */
    private void keepNettysLogging() throws ReflectiveOperationException {
        InternalLoggerFactory factory = InternalLoggerFactory.getDefaultFactory();
        type("remoting.netty.NettyLogger").getMethod("initNettyLogger").invoke(null);
        InternalLoggerFactory.setDefaultFactory(factory);
    }

    private void callTransport(String method) throws ReflectiveOperationException {
        Object transport = instance.getClass().getMethod("getMQClientAPIImpl").invoke(instance);
        transport.getClass().getMethod(method).invoke(transport);
    }

    private Class<?> type(String name) throws ClassNotFoundException {
        return loader.loadClass(PACKAGE + name);
    }

    private static URL[] jars() throws IOException {
        List<URL> urls = new ArrayList<>();
        try (Stream<Path> files = Files.list(JARS)) {
            for (Path jar : files.toList()) {
                urls.add(jar.toUri().toURL());
            }
        }
        return urls.toArray(URL[]::new);
    }

    /** Takes RocketMQ's classes from its own jars alone, and the libraries from the test's class path. */
    private static final class JarsFirstLoader extends URLClassLoader {

        JarsFirstLoader(URL[] jars) {
            super(jars, RocketMq4Client.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(PACKAGE)) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded == null ? findClass(name) : loaded;
            }
        }
    }
}
