package io.tidemark.server.remoting;

import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TlsOptions;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RemotingFrameCodec;
import io.tidemark.core.protocol.SerializeType;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;

/** The application of {@link OldestLibrariesTest}. Its arguments are a node's address and its CA's certificate. */
final class ClientApplication {

    private ClientApplication() {}

    public static void main(String[] arguments) throws Exception {
        try (TidemarkClient client = TidemarkClient.builder()
                .servers(arguments[0])
                .deadline(Duration.ofMinutes(1))
                .tls(TlsOptions.trusting(Path.of(arguments[1])))
                .build()) {
            PositionKey key = client.key("orders", "billing", 0);
            client.commit(new Position(key, 42));
            System.out.println("offset " + client.fetch(key).offset().orElseThrow());
            System.out.println("groups " + client.listGroups().size());
            System.out.println(
                    "status " + client.clusterStatus().nodes().get(0).status().isPresent());
            System.out.println("brokers " + client.listBrokers().brokers());
        }
        byte[] frame = RemotingFrameCodec.encode(
                RemotingCommand.request(14, 1, ExtFields.EMPTY).withSerializeType(SerializeType.JSON));
        System.out.println("JSON header "
                + RemotingFrameCodec.decode(ByteBuffer.wrap(frame).position(Integer.BYTES))
                        .code());
    }
}
