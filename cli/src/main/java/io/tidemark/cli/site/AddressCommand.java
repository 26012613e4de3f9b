package io.tidemark.cli.site;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tidemark site address}. Connects to nothing. */
@Command(
        name = "address",
        description =
                "Prints 'own' if a node on this host can listen on HOST, and otherwise 'foreign'. Prints 'loopback' "
                        + "for a name that resolves to a loopback address, which other hosts cannot reach.",
        footerHeading = "%nExample:%n",
        footer = "  tidemark site address 10.0.0.1")
final class AddressCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Parameters(paramLabel = "HOST")
    private String host = "";

    @Option(
            names = "--among",
            split = ",",
            paramLabel = "HOST:PORT",
            description =
                    "All nodes. If several are on loopback, the site is on one machine, and such a name is 'own'.")
    private List<String> nodes = List.of();

    AddressCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException, CommandFailedException {
        InetAddress address;
        try {
            address = InetAddress.getByName(host);
        } catch (UnknownHostException e) {
            throw new CommandFailedException(
                    ExitCode.FAILED,
                    "this host cannot resolve " + host + ". Add it to DNS, or correct the site's authority/nodes.",
                    e);
        }
        terminal.out().println(kindOf(address));
        return ExitCode.DONE;
    }

    private String kindOf(InetAddress address) throws IOException {
        if (address.isLoopbackAddress()) {
            // Such an address is meant for one machine. A name that resolves to one may not be.
            boolean isLiteral = host.equals("localhost") || host.equals(address.getHostAddress());
            return isLiteral || nodes.stream().anyMatch(this::isOtherOnLoopback) ? "own" : "loopback";
        }
        try (Socket probe = new Socket()) {
            probe.bind(new InetSocketAddress(address, 0));
            return "own";
        } catch (BindException notLocal) {
            return "foreign";
        }
    }

    private boolean isOtherOnLoopback(String node) {
        String other = node.replaceFirst(":[0-9]+$", "");
        try {
            return !other.equals(host) && InetAddress.getByName(other).isLoopbackAddress();
        } catch (UnknownHostException elsewhere) {
            return false;
        }
    }
}
