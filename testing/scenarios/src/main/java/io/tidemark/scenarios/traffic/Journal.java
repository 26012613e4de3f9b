package io.tidemark.scenarios.traffic;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The file in which a group's consumer processes record each delivery before they acknowledge it. A record is one write
 * to the operating system, so it survives SIGKILL. Thread-safe.
 */
public record Journal(Path file) {

    /**
     * One delivery of a message.
     *
     * @param id the message's number, which is unique in its topic
     * @param epochMillis when the consumer received it
     * @param acknowledged false if the consumer withheld the acknowledgement or failed the message on purpose
     */
    public record Delivery(long id, long epochMillis, boolean acknowledged) {}

    void record(long id, boolean acknowledged) {
        String line = id + " " + System.currentTimeMillis() + " " + acknowledged + "\n";
        try {
            Files.writeString(file, line, US_ASCII, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns all deliveries in the order in which they were recorded. */
    public List<Delivery> deliveries() throws IOException {
        String text = Files.exists(file) ? Files.readString(file, US_ASCII) : "";
        // The last line may still be incomplete.
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .map(line -> line.split(" ", -1))
                .map(fields -> new Delivery(
                        Long.parseLong(fields[0]), Long.parseLong(fields[1]), Boolean.parseBoolean(fields[2])))
                .toList();
    }

    /** Returns the deliveries from a point in time on. */
    public List<Delivery> since(Instant time) throws IOException {
        return deliveries().stream()
                .filter(delivery -> delivery.epochMillis() >= time.toEpochMilli())
                .toList();
    }

    /** Returns the longest time without a delivery between {@code start} and now. */
    public Duration longestGapSince(Instant start) throws IOException {
        long now = System.currentTimeMillis();
        long previous = start.toEpochMilli();
        long longest = 0;
        for (Delivery delivery : since(start)) {
            longest = Math.max(longest, delivery.epochMillis() - previous);
            previous = Math.max(previous, delivery.epochMillis());
        }
        return Duration.ofMillis(Math.max(longest, now - previous));
    }

    /** Returns the id of each acknowledged delivery, including duplicates. */
    public List<Long> consumed() throws IOException {
        return deliveries().stream()
                .filter(Delivery::acknowledged)
                .map(Delivery::id)
                .toList();
    }
}
