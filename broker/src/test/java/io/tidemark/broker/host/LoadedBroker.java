package io.tidemark.broker.host;

import io.netty.channel.ChannelHandlerContext;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.transaction.AbstractTransactionalMessageCheckListener;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.Pair;
import org.apache.rocketmq.common.constant.LoggerName;
import org.apache.rocketmq.logging.ch.qos.logback.classic.Logger;
import org.apache.rocketmq.logging.ch.qos.logback.classic.spi.ILoggingEvent;
import org.apache.rocketmq.logging.ch.qos.logback.core.read.ListAppender;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.common.TlsMode;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.apache.rocketmq.remoting.netty.TlsSystemConfig;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.store.config.MessageStoreConfig;

/** RocketMQ's real broker at the moment at which it loads the plug-in. It never starts, so it opens no port. */
public final class LoadedBroker implements InstallationTarget {
    private final BrokerController controller;
    private final Logger log = (Logger) LoggerFactory.getLogger(LoggerName.BROKER_LOGGER_NAME);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    public LoadedBroker(Path store, Properties brokerConf) throws Exception {
        BrokerConfig broker = new BrokerConfig();
        MessageStoreConfig files = new MessageStoreConfig();
        MixAll.properties2Object(brokerConf, broker);
        MixAll.properties2Object(brokerConf, files);
        files.setStorePathRootDir(store.toString());
        disableTls();
        controller = new BrokerController(broker, new NettyServerConfig(), new NettyClientConfig(), files);
        controller.getConfiguration().registerConfig(brokerConf);
        if (!controller.initialize()) {
            throw new IllegalStateException("the broker cannot load " + store);
        }
        if ("false".equals(brokerConf.getProperty("enableFastRemotingServer"))) {
            removeFastPort();
        }
        lines.start();
        log.detachAndStopAllAppenders();
        log.addAppender(lines);
    }

    /** Imitates the setting, which RocketMQ has only after 5.5.1. */
    private void removeFastPort() throws ReflectiveOperationException {
        RemotingServer fast = controller.getFastRemotingServer();
        Field ports = BrokerController.class.getDeclaredField("remotingServerMap");
        ports.setAccessible(true);
        ((Map<?, ?>) ports.get(controller)).values().remove(fast);
        fast.shutdown();
    }

    /** With TLS, each server would generate an RSA key, which takes seconds. The switch is that of this test's copy of RocketMQ. */
    private static void disableTls() {
        TlsSystemConfig.tlsMode = TlsMode.DISABLED;
    }

    @Override
    public List<String> install(ClassLoader plugin) throws ReflectiveOperationException {
        synchronized (lines) {
            lines.list.clear();
        }
        AbstractTransactionalMessageCheckListener listener = plugin.loadClass("io.tidemark.broker.TidemarkPlugin")
                .asSubclass(AbstractTransactionalMessageCheckListener.class)
                .getConstructor()
                .newInstance();
        controller.setTransactionalMessageCheckListener(listener);
        listener.setBrokerController(controller);
        synchronized (lines) {
            return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
        }
    }

    @Override
    public Map<String, String> hooks(ClassLoader plugin) throws IllegalAccessException {
        Map<String, String> hooks = new TreeMap<>();
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Queue<Map.Entry<String, Object>> open = new ArrayDeque<>(List.of(Map.entry("broker", controller)));
        while (!open.isEmpty()) {
            Map.Entry<String, Object> next = open.remove();
            Object object = next.getValue();
            if (plugin.equals(object.getClass().getClassLoader())) {
                hooks.put(next.getKey(), object.getClass().getName());
            } else if (seen.add(object)) {
                parts(object).forEach((name, part) -> {
                    if (part != null) {
                        open.add(Map.entry(next.getKey() + "." + name, part));
                    }
                });
            }
        }
        return hooks;
    }

    private static Map<?, ?> parts(Object object) throws IllegalAccessException {
        if (object instanceof Map<?, ?> map) {
            return map;
        }
        Map<String, Object> parts = new TreeMap<>();
        if (object instanceof Collection<?> all) {
            Arrays.stream(all.toArray()).forEach(part -> parts.put(Integer.toString(parts.size()), part));
        } else if (object instanceof Object[] all) {
            Arrays.stream(all).forEach(part -> parts.put(Integer.toString(parts.size()), part));
        }
        for (Class<?> type = object.getClass(); isOfBroker(type); type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive()) {
                    field.setAccessible(true);
                    parts.put(field.getName(), field.get(object));
                }
            }
        }
        return parts;
    }

    private static boolean isOfBroker(Class<?> type) {
        return type.getName().startsWith("org.apache.rocketmq.")
                && !type.getName().startsWith("org.apache.rocketmq.logging.");
    }

    @Override
    public void removeStatusField() {
        for (RemotingServer port : List.of(controller.getRemotingServer(), controller.getFastRemotingServer())) {
            Pair<NettyRequestProcessor, ExecutorService> stock = port.getDefaultProcessorPair();
            port.registerProcessor(RequestCode.GET_BROKER_RUNTIME_INFO, stock.getObject1(), stock.getObject2());
        }
    }

    /** Passes a request to its processor, as the broker's port does. Returns null if the response is written later. */
    RemotingCommand process(ChannelHandlerContext connection, RemotingCommand request) throws Exception {
        return controller
                .getRemotingServer()
                .getProcessorPair(request.getCode())
                .getObject1()
                .processRequest(connection, request);
    }

    public BrokerController controller() {
        return controller;
    }

    long offset(String topic, String group, int queueId) {
        return controller.getConsumerOffsetManager().queryOffset(group, topic, queueId);
    }

    @Override
    public void close() {
        log.detachAppender(lines);
        controller.shutdown();
    }
}
