package io.tidemark.scenarios.operations;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.apache.rocketmq.common.message.MessageConst;

/** A site's own transaction check listener, compiled against a broker's jars and installed beside the plug-in. */
final class SiteListener {

    private static final String CLASS_FILE = "com/example/SiteListener.class";

    private static final String RESOURCE =
            "META-INF/service/org.apache.rocketmq.broker.transaction.AbstractTransactionalMessageCheckListener";

    private SiteListener() {}

    static void install(Broker broker) throws IOException {
        Path build = Files.createDirectories(broker.installation().home().resolve("site-listener"));
        broker.installation().compile(SiteListener.class, "SiteListener", build);
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar(broker)))) {
            out.putNextEntry(new JarEntry(CLASS_FILE));
            Files.copy(build.resolve(CLASS_FILE), out);
        }
        // The site's jar must not have this resource. RocketMQ reads only the first one that it finds, the order of
        // the jars in lib is undefined, and on java.ext.dirs they even precede conf.
        broker.installation().writeResource(RESOURCE, "io.tidemark.broker.TidemarkPlugin\ncom.example.SiteListener\n");
        broker.set("transactionCheckInterval", 500);
        broker.set("transactionTimeOut", 100);
    }

    static void uninstall(Broker broker) throws IOException {
        Files.delete(jar(broker));
        Files.delete(broker.installation().conf().resolve(RESOURCE));
    }

    /** Sends the first half of a transaction, and waits until the broker has the listener check it. */
    static void awaitCall(Broker broker, Traffic traffic) throws IOException {
        Map<String, String> properties = Map.of(
                MessageConst.PROPERTY_TRANSACTION_PREPARED, "true",
                MessageConst.PROPERTY_PRODUCER_GROUP, "absent-producer");
        broker.admin().send(traffic.topic(), 0, properties, "never committed".getBytes(US_ASCII));
        broker.process()
                .await(
                        "the site's listener is called",
                        () -> broker.log().contains("site listener called by " + broker.name()));
    }

    private static Path jar(Broker broker) {
        return broker.installation().lib().resolve("site-listener.jar");
    }
}
