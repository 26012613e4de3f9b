package io.tidemark.broker.host.remoting;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.broker.host.hook.Hooks;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** Adds the plug-in's fields to the response that {@code mqadmin brokerStatus} prints. */
public final class RuntimeInfo {
    private static final int REQUEST_CODE = 28;

    private RuntimeInfo() {}

    public static void show(BrokerController controller, Hooks hooks, Supplier<Map<String, String>> fields) {
        for (StockProcessor stock : StockProcessor.of(controller, REQUEST_CODE)) {
            stock.edit(hooks, response -> add(fields.get(), response));
        }
    }

    /** Adds fields to a response, whose body is {@code {"table":{"name":"value",...}}}. */
    static void add(Map<String, String> fields, RemotingCommand response) {
        StringBuilder start = new StringBuilder("\"table\":{");
        fields.forEach((name, value) -> start.append('"' + name + "\":\"" + escape(value) + "\","));
        String body = new String(response.getBody(), UTF_8);
        response.setBody(body.replaceFirst("\"table\":\\{", Matcher.quoteReplacement(start.toString()))
                .getBytes(UTF_8));
    }

    private static String escape(String value) {
        return value.replace("\\", "\\\\").replace("\"", "\\\"").replaceAll("\\p{Cntrl}", " ");
    }
}
