package io.tidemark.bench.peer;

import io.tidemark.client.ServerAddress;
import io.tidemark.testkit.cluster.FreePorts;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;

/** The limit: {@link EchoServer}. */
final class EchoContestant implements Contestant {

    @Override
    public String title() {
        return "Netty echo";
    }

    @Override
    public String durability() {
        return NOTHING_STORED;
    }

    @Override
    public Running start(Path directory) throws Exception {
        ServerAddress address = new ServerAddress(Jvms.HOST, new FreePorts().next(Jvms.HOST));
        List<String> arguments =
                List.of("-Xmx512m", EchoServer.class.getName(), address.host(), Integer.toString(address.port()));
        return Jvms.launch(servers -> {
            servers.start(directory.resolve("server"), Jvms.OWN_CLASS_PATH, arguments)
                    .await("the echo server listens on " + address, () -> {
                        new Socket(address.host(), address.port()).close();
                        return true;
                    });
            return (work, warmUp, counted) -> FramesLoad.measure(address, directory, work, warmUp, counted);
        });
    }
}
