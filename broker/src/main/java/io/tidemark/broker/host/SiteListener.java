package io.tidemark.broker.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.broker.sync.port.PluginLog;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URL;
import java.util.Collections;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.transaction.AbstractTransactionalMessageCheckListener;
import org.apache.rocketmq.broker.transaction.queue.DefaultTransactionalMessageCheckListener;
import org.jspecify.annotations.Nullable;

/** Finds the transaction check listener that the broker would use without the plug-in. */
final class SiteListener {
    /** RocketMQ reads only the first line of the first resource with this name. */
    static final String RESOURCE = "META-INF/service/" + AbstractTransactionalMessageCheckListener.class.getName();

    private static final String PLUGIN_CLASS = "io.tidemark.broker.TidemarkPlugin";

    private SiteListener() {}

    /** Replaces the plug-in's entry point with that listener. An exception of the listener would end a stock broker's start too. */
    static void install(BrokerController controller, ClassLoader loader, PluginLog logger) {
        AbstractTransactionalMessageCheckListener listener = create(loader, logger);
        listener.setBrokerController(controller);
        controller.setTransactionalMessageCheckListener(listener);
    }

    /**
     * Creates the first listener other than the plug-in's that any line of any such resource names. Returns RocketMQ's
     * default listener if there is none, or if it cannot be created, as RocketMQ does.
     */
    static AbstractTransactionalMessageCheckListener create(ClassLoader loader, PluginLog logger) {
        try {
            String name = find(loader);
            if (name != null) {
                return loader.loadClass(name)
                        .asSubclass(AbstractTransactionalMessageCheckListener.class)
                        .getDeclaredConstructor()
                        .newInstance();
            }
        } catch (IOException | ReflectiveOperationException | RuntimeException | LinkageError e) {
            logger.error(
                    "cannot create the site's transaction check listener, so the default one runs; correct " + RESOURCE,
                    e);
        }
        return new DefaultTransactionalMessageCheckListener();
    }

    private static @Nullable String find(ClassLoader loader) throws IOException {
        for (URL resource : Collections.list(loader.getResources(RESOURCE))) {
            try (BufferedReader lines = new BufferedReader(new InputStreamReader(resource.openStream(), UTF_8))) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    String name =
                            line.replace("\uFEFF", "").replaceFirst("#.*", "").trim();
                    if (!name.isEmpty() && !name.equals(PLUGIN_CLASS)) {
                        return name;
                    }
                }
            }
        }
        return null;
    }
}
