package io.tidemark.scenarios.rocketmq;

import io.tidemark.testkit.wire.RawClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.apache.rocketmq.common.MQVersion;
import org.apache.rocketmq.remoting.exception.RemotingCommandException;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/**
 * A request that a current client of some language sends on a new connection. Unlike with {@link Remoting}, the broker
 * has seen no other request on that connection, and a timeout fails no other request.
 */
public record SingleRequest(LanguageCode language, int code, Map<String, ?> fields) {

    /** Returns the response whatever its code, or none after the timeout. */
    public Optional<RemotingCommand> send(Broker broker, Duration timeout) throws IOException {
        RemotingCommand request = RemotingCommand.createRequestCommand(code, null);
        fields.forEach((name, value) -> request.addExtField(name, value.toString()));
        request.setLanguage(language);
        request.setVersion(MQVersion.CURRENT_VERSION);
        try (Socket socket = new Socket(InetAddress.getAllByName(Installation.HOST)[0], broker.port());
                RawClient client = RawClient.over(socket)) {
            socket.setSoTimeout(Math.toIntExact(timeout.toMillis()));
            client.send(request.encode().array());
            return Optional.of(RemotingCommand.decode(client.receiveFrame()));
        } catch (SocketTimeoutException e) {
            return Optional.empty();
        } catch (RemotingCommandException e) {
            throw new IOException("cannot decode the response of " + broker + " to request " + code, e);
        }
    }
}
