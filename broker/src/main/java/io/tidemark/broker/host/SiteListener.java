package io.tidemark.broker.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Collections;
import org.apache.rocketmq.broker.transaction.AbstractTransactionalMessageCheckListener;
import org.apache.rocketmq.broker.transaction.queue.DefaultTransactionalMessageCheckListener;
import org.jspecify.annotations.Nullable;

/** Finds the transaction check listener that the broker would use without the plug-in. */
final class SiteListener {
    /** RocketMQ reads only the first line of the first resource with this name. */
    static final String RESOURCE = "META-INF/service/" + AbstractTransactionalMessageCheckListener.class.getName();

    private static final String PLUGIN_CLASS = "io.tidemark.broker.TidemarkPlugin";

    private SiteListener() {}

    /**
     * Creates the first listener other than the plug-in's that any line of any such resource names. Returns RocketMQ's
     * default listener if there is none.
     */
    static AbstractTransactionalMessageCheckListener create(ClassLoader loader) {
        String name = find(loader);
        if (name == null) {
            return new DefaultTransactionalMessageCheckListener();
        }
        try {
            return loader.loadClass(name)
                    .asSubclass(AbstractTransactionalMessageCheckListener.class)
                    .getDeclaredConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException | ClassCastException e) {
            throw new IllegalStateException(
                    "tidemark: cannot create the transaction check listener " + name + "; correct its name in "
                            + RESOURCE,
                    e);
        }
    }

    private static @Nullable String find(ClassLoader loader) {
        try {
            for (URL resource : Collections.list(loader.getResources(RESOURCE))) {
                try (BufferedReader lines = new BufferedReader(new InputStreamReader(resource.openStream(), UTF_8))) {
                    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                        String name = line.replace("\uFEFF", "")
                                .replaceFirst("#.*", "")
                                .trim();
                        if (!name.isEmpty() && !name.equals(PLUGIN_CLASS)) {
                            return name;
                        }
                    }
                }
            }
            return null;
        } catch (IOException e) {
            throw new UncheckedIOException("tidemark: cannot read " + RESOURCE, e);
        }
    }
}
