package io.tidemark.testkit.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.StringJoiner;

/**
 * A minimal DNS server (RFC 1035) for {@link NodeNames}, run as a process in the switch's network namespace. It serves
 * A records from a file of "name address" lines, which it reads for every query, and forwards nothing.
 */
public final class NameServer {

    /** The content of the zone file that makes the server drop all queries. */
    static final String SILENT = "silent";

    /** Printed once the server listens. */
    static final String LISTENING = "listening";

    /** Printed for each dropped query. */
    static final String DROPPED = "dropped";

    private static final int PORT = 53;
    private static final int MESSAGE_BYTES_MAX = 512;
    private static final int HEADER_BYTES = 12;
    private static final short TYPE_A = 1;
    private static final short CLASS_IN = 1;

    /** Flags of an authoritative response with recursion available. */
    private static final int RESPONSE = 0x8580;

    private static final int NO_SUCH_NAME = 3;

    /** A compressed name that points to the question. */
    private static final short QUESTION_NAME = (short) (0xc000 | HEADER_BYTES);

    private NameServer() {}

    /** Serves until the parent process exits. The arguments are the IP address to bind and the zone file. */
    public static void main(String[] arguments) throws IOException {
        var unused = ProcessHandle.current().parent().orElseThrow().onExit().thenRun(() -> System.exit(0));
        try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress(arguments[0], PORT))) {
            System.out.println(LISTENING);
            while (true) {
                try {
                    serve(socket, Path.of(arguments[1]));
                } catch (IOException e) {
                    // For example, the node that asked has lost its address.
                    System.out.println("cannot serve a query: " + e);
                }
            }
        }
    }

    private static void serve(DatagramSocket socket, Path zoneFile) throws IOException {
        DatagramPacket query = new DatagramPacket(new byte[MESSAGE_BYTES_MAX], MESSAGE_BYTES_MAX);
        socket.receive(query);
        String zone = Files.readString(zoneFile);
        if (zone.equals(SILENT)) {
            System.out.println(DROPPED);
            return;
        }
        byte[] response = respond(query.getData(), zone);
        socket.send(new DatagramPacket(response, response.length, query.getSocketAddress()));
    }

    private static byte[] respond(byte[] query, String zone) throws IOException {
        ByteBuffer in = ByteBuffer.wrap(query).position(HEADER_BYTES);
        String prefix = readName(in) + " ";
        short type = in.getShort();
        int questionEnd = in.position() + Short.BYTES; // after the class
        String address = zone.lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .findFirst()
                .orElse("");
        boolean hasRecord = !address.isEmpty() && type == TYPE_A;

        ByteBuffer out = ByteBuffer.allocate(MESSAGE_BYTES_MAX);
        out.putShort(in.getShort(0)).putShort((short) (RESPONSE | (address.isEmpty() ? NO_SUCH_NAME : 0)));
        out.putShort((short) 1).putShort((short) (hasRecord ? 1 : 0)).putInt(0); // the four record counts
        out.put(query, HEADER_BYTES, questionEnd - HEADER_BYTES);
        if (hasRecord) {
            byte[] ip = InetAddress.getByName(address).getAddress();
            out.putShort(QUESTION_NAME).putShort(TYPE_A).putShort(CLASS_IN).putInt(0); // a TTL of 0
            out.putShort((short) ip.length).put(ip);
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    private static String readName(ByteBuffer in) {
        StringJoiner name = new StringJoiner(".");
        for (int length = in.get(); length > 0; length = in.get()) {
            byte[] label = new byte[length];
            in.get(label);
            name.add(new String(label, US_ASCII));
        }
        return name.toString();
    }
}
