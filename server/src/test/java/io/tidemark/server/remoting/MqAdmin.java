package io.tidemark.server.remoting;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.apache.commons.cli.DefaultParser;
import org.apache.commons.cli.Options;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.srvutil.ServerUtil;
import org.apache.rocketmq.tools.command.SubCommand;

/** Runs commands of RocketMQ's {@code mqadmin} in this JVM. */
public final class MqAdmin {

    private MqAdmin() {}

    /** Runs a command against this name server, and returns its standard output and standard error. */
    public static String run(String nameServer, SubCommand command, String... arguments) throws Exception {
        Options options = command.buildCommandlineOptions(ServerUtil.buildCommandlineOptions(new Options()));
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = System.out;
        PrintStream err = System.err;
        System.setProperty(MixAll.NAMESRV_ADDR_PROPERTY, nameServer);
        System.setOut(new PrintStream(printed, true, UTF_8));
        System.setErr(System.out);
        try {
            command.execute(new DefaultParser().parse(options, arguments), options, null);
        } finally {
            System.setOut(out);
            System.setErr(err);
            System.clearProperty(MixAll.NAMESRV_ADDR_PROPERTY);
        }
        return printed.toString(UTF_8);
    }
}
