package io.tidemark.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.client.ScriptedNode;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code tidemark scan} against scripted RocketMQ servers. All brokers have the same master and slave. */
class ScanCommandTest {

    private static final int GET_BROKER_CONFIG = 26;
    private static final int GET_BROKER_RUNTIME_INFO = 28;
    private static final int GROUPS = 1_250;

    private volatile int brokers = 1;
    private volatile String firstSlave = "";

    @AutoClose
    private final ScriptedNode master = member(500);

    @AutoClose
    private final ScriptedNode slave = member(400);

    @AutoClose
    private final ScriptedNode nameServer = server(code -> IntStream.range(0, brokers)
            .mapToObj(i -> "\"b%d\":{\"brokerAddrs\":{0:\"%s\",1:\"%s\"},\"brokerName\":\"b%d\",\"cluster\":\"east\"}"
                    .formatted(i, master.address(), i == 0 && !firstSlave.isEmpty() ? firstSlave : slave.address(), i))
            .collect(Collectors.joining(",", "{\"brokerAddrTable\":{", "}}")));

    private static ScriptedNode member(long offset) {
        String offsets = IntStream.range(0, GROUPS)
                .mapToObj(group -> "\"orders@g" + group + "\":{0:" + offset + ",1:7,2:7,3:7}")
                .collect(Collectors.joining(",", "{\"offsetTable\":{", "}}"));
        return server(code -> switch (code) {
            case GET_BROKER_CONFIG -> "brokerRole=ASYNC_MASTER\nflushDiskType=ASYNC_FLUSH\nsecretKey=hush\n";
            case GET_BROKER_RUNTIME_INFO -> "{\"table\":{\"brokerVersionDesc\":\"V5_3_3\"}}";
            default -> offsets;
        });
    }

    private static ScriptedNode server(IntFunction<String> body) {
        return new ScriptedNode((request, peer) -> peer.send(RemotingCommand.response(
                request, 0, null, ExtFields.EMPTY, body.apply(request.code()).getBytes(UTF_8))));
    }

    private CommandRun scan(String options) {
        return CommandRun.run("scan --duration 1s --namesrv " + nameServer.address() + " " + options);
    }

    @Test
    @Tag("slow")
    void sumsTheRepeatsOfAMillionOffsetsAndOnlyReads() {
        brokers = 200;

        CommandRun scan = scan("--answer-timeout 60");

        assertThat(scan.exitCode()).as(scan.err()).isZero();
        assertThat(scan.rows()).contains("b0 5.3.3 1 125000 125000 125000");
        assertThat(Stream.of(master, slave)
                        .flatMap(member -> member.requests().stream())
                        .map(RemotingCommand::code)
                        .distinct())
                .containsExactlyInAnyOrder(
                        GET_BROKER_CONFIG, GET_BROKER_RUNTIME_INFO, RequestCode.GET_ALL_CONSUMER_OFFSET);
    }

    @Test
    void namesABrokerThatItCannotReadAndShowsNoSecret() {
        brokers = 2;
        firstSlave = "no-port";

        CommandRun scan = scan("--output json");

        assertThat(scan.out()).contains("b0 was not read", "\"broker\":\"b1\"").doesNotContain("hush");
    }

    @Test
    void aMistypedClusterListsTheKnownOnes() {
        CommandRun scan = scan("--cluster eats");

        assertThat(scan.exitCode()).isEqualTo(5);
        assertThat(scan.err()).contains("there is no cluster eats", "east");
    }
}
