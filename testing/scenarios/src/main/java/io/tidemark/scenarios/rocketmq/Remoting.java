package io.tidemark.scenarios.rocketmq;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Map;
import org.apache.rocketmq.common.MQVersion;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyRemotingClient;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.Nullable;

/** Sends single requests to a RocketMQ process by its address, without routes or caches. Thread-safe. */
public final class Remoting implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** RocketMQ writes numeric keys without quotes. */
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
            .build();

    private final NettyRemotingClient client = new NettyRemotingClient(new NettyClientConfig());

    public Remoting() {
        client.start();
    }

    /** Sends a request, and returns the response whatever its code. */
    public RemotingCommand send(String address, int code, Map<String, ?> fields, byte @Nullable [] body)
            throws IOException {
        return send(address, code, fields, body, TIMEOUT);
    }

    /** Sends a request that may wait longer than usual for its response. */
    public RemotingCommand send(
            String address, int code, Map<String, ?> fields, byte @Nullable [] body, Duration timeout)
            throws IOException {
        RemotingCommand request = RemotingCommand.createRequestCommand(code, null);
        fields.forEach((name, value) -> request.addExtField(name, value.toString()));
        // RocketMQ 4 sends no reset to a consumer whose heartbeat has no version.
        request.setVersion(MQVersion.CURRENT_VERSION);
        request.setBody(body);
        try {
            return client.invokeSync(address, request, timeout.toMillis());
        } catch (RemotingException e) {
            throw new IOException("request " + code + " to " + address + " failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted during request " + code + " to " + address);
        }
    }

    /** Sends a request without a body, and requires success. */
    public RemotingCommand call(String address, int code, Map<String, ?> fields) throws IOException {
        return requireSuccess(address, code, send(address, code, fields, null));
    }

    /** Sends a request whose body is {@code content} as JSON, and requires success. */
    public RemotingCommand callWithJson(String address, int code, Object content) throws IOException {
        return requireSuccess(address, code, send(address, code, Map.of(), JSON.writeValueAsBytes(content)));
    }

    /** As {@link #call}, and parses the response's body. */
    public JsonNode callForJson(String address, int code, Map<String, ?> fields) throws IOException {
        return JSON.readTree(call(address, code, fields).getBody());
    }

    @Override
    public void close() {
        client.shutdown();
    }

    private static RemotingCommand requireSuccess(String address, int code, RemotingCommand response)
            throws IOException {
        if (response.getCode() != ResponseCode.SUCCESS) {
            throw new IOException("request " + code + " to " + address + " got code " + response.getCode() + ": "
                    + response.getRemark());
        }
        return response;
    }
}
