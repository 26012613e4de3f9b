package io.tidemark.broker.installer;

import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The script's arguments and the site's values, which the script passes as NAME=VALUE. An empty value is not set. */
final class InstallArguments {
    private final Map<String, String> values = new HashMap<>();

    InstallArguments(List<String> arguments) {
        for (String argument : arguments) {
            String[] pair = argument.split("=", 2);
            values.put(pair[0], pair.length == 2 ? pair[1] : "");
        }
    }

    String text(String name) {
        String value = values.get(name);
        if (value == null) {
            throw new IllegalArgumentException("the argument " + name + "= is missing");
        }
        return value;
    }

    Path path(String name) {
        return Paths.get(text(name));
    }

    Path conf() {
        return path("conf");
    }

    RocketMqHome home() {
        return new RocketMqHome(path("home"));
    }

    /** Whether the operator has confirmed that the arguments are for the broker's next start. */
    boolean isForNextStart() {
        return text("nextStart").equals("1");
    }
}
