package io.tidemark.testkit.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Flips single bits in the TCP payload of packets that pass the switch of a {@link NodeNetwork}. Virtual links verify no
 * TCP checksum, so the receiving process gets the corrupt bytes, as it would behind a faulty router. One at a time on a
 * switch. Not thread-safe.
 */
public final class BitFlips implements AutoCloseable {

    private static final String TABLE = "bridge flips";

    /** The size of a TCP header with timestamps. */
    private static final int TCP_HEADER_BYTES = 32;

    private static final Pattern COUNTED = Pattern.compile("counter packets (\\d+)");

    private final String namespace;

    /** A bit of a packet's payload. A packet that is too short for it passes unchanged. */
    public record Bit(int offset, int mask) {}

    private BitFlips(String namespace) {
        this.namespace = namespace;
    }

    /** Starts to flip each of the bits in one of every {@code oneIn} packets on these paths. */
    static BitFlips make(String namespace, List<Cut.Way> ways, List<Bit> bits, int oneIn) {
        List<String> lines = new ArrayList<>();
        lines.add("add table " + TABLE);
        lines.add("add chain " + TABLE + " flip");
        for (Bit bit : bits) {
            String place = "@th,%d,8".formatted(Byte.SIZE * (TCP_HEADER_BYTES + bit.offset()));
            lines.add("add rule %s flip numgen random mod %d == 0 %s set %s ^ %d counter"
                    .formatted(TABLE, oneIn, place, place, bit.mask()));
        }
        lines.add("add chain %s passing { type filter hook forward priority 0; }".formatted(TABLE));
        for (Cut.Way way : ways) {
            lines.add("add rule %s passing iifname %s oifname %s ip protocol tcp tcp doff %d jump flip"
                    .formatted(TABLE, way.in(), way.out(), TCP_HEADER_BYTES / Integer.BYTES));
        }
        NetworkCommand.nft(namespace, lines.toArray(String[]::new));
        return new BitFlips(namespace);
    }

    /** Returns the number of bits that have been flipped so far. */
    public long flipped() {
        return COUNTED.matcher(NetworkCommand.nft(namespace, "list chain " + TABLE + " flip"))
                .results()
                .mapToLong(count -> Long.parseLong(count.group(1)))
                .sum();
    }

    @Override
    public void close() {
        NetworkCommand.nft(namespace, "delete table " + TABLE);
    }
}
