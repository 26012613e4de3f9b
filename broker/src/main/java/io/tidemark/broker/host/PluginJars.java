package io.tidemark.broker.host;

import io.tidemark.broker.sync.port.PluginLog;
import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;

/** Detects a plug-in jar that an upgrade or a rollback has left beside the intended one. */
final class PluginJars {
    /** Every release has this class. */
    static final String ENTRY_POINT = "io/tidemark/broker/TidemarkPlugin.class";

    private PluginJars() {}

    static void warnIfSeveral(ClassLoader loader, PluginLog logger) {
        // On Java 8, one jar can be both an extension and on the class path.
        Set<String> jars = new LinkedHashSet<>();
        try {
            for (URL copy : Collections.list(loader.getResources(ENTRY_POINT))) {
                jars.add(copy.getPath().replaceFirst("^file:", "").replace("!/" + ENTRY_POINT, ""));
            }
        } catch (IOException e) {
            logger.error("cannot check the class path for a second jar of the plug-in", e);
        }
        if (jars.size() > 1) {
            logger.warn("the class path has several jars of the plug-in: " + String.join(", ", jars)
                    + ". This start uses the first, but the order can change; delete all but one, and restart the"
                    + " broker");
        }
    }
}
