package io.tidemark.server.settings;

import io.tidemark.advice.spelling.GroupPattern;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.HostPort;
import io.tidemark.raft.StoreSettings.MemberAddress;
import io.tidemark.server.lag.LagLimit;
import io.tidemark.server.lag.MeteredGroups;
import io.tidemark.server.lag.PositionStanding;
import io.tidemark.server.settings.Setting.Kind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The value types of settings. A reader throws {@link IllegalArgumentException} for invalid text. */
final class Kinds {

    private static final int MEMBERS_MAX = 9;

    private static final Pattern NODE_ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    /** 0.0.0.0, ::, 0 and all other ways to write zero. */
    private static final Pattern WILDCARD = Pattern.compile("[0.:]+");

    private static final Pattern LAG_LIMIT = Pattern.compile("([^:\\s]+)\\s*:\\s*([0-9]{1,10})\\s*([smhd]?)");

    static final Kind<String> NODE_ID_KIND =
            new Kind<>("a name of 1 to 64 letters, digits, '.', '_' or '-'", Kinds::nodeId);

    static final Kind<String> HOST_KIND =
            new Kind<>("a host name or an IP address, without brackets or a port", Kinds::host);

    static final Kind<List<String>> HOSTS_KIND = new Kind<>(
            "host names separated by commas, without ports or wildcards",
            text -> items(text).map(Kinds::host).toList());

    static final Kind<HostPort> HOST_PORT_KIND =
            new Kind<>("host:port with a reachable host (not 0.0.0.0) and a port of 1 to 65535", Kinds::hostPort);

    static final Kind<Path> PATH_KIND = new Kind<>("a directory, written without ~", Kinds::path);

    static final Kind<Optional<Path>> FILE_KIND =
            new Kind<>("a file path or an empty value, written without ~", Kinds::file);

    static final Kind<String> TEXT_KIND = new Kind<>("any text", text -> text);

    static final Kind<Boolean> BOOLEAN_KIND = new Kind<>("true or false", Kinds::bool);

    static final Kind<String> BROKER_KIND = new Kind<>("a valid RocketMQ broker name or an empty value", Kinds::broker);

    static final Kind<List<MemberAddress>> MEMBERS_KIND = new Kind<>(
            "1 to " + MEMBERS_MAX
                    + " distinct members as name=host:port, separated by commas, with hosts that the others can reach",
            Kinds::members);

    static final Kind<List<GroupPattern>> GROUP_PATTERNS_KIND = new Kind<>(
            "group names separated by commas, in which * stands for any text and ? for one character",
            text -> items(text).map(GroupPattern::new).toList());
    static final Kind<List<MeteredGroups.Limit>> LAG_LIMITS_KIND = new Kind<>(
            "PATTERN:LIMIT separated by commas, with a number of messages or a time in s, m, h or d, such as"
                    + " billing*:10000,*:30m",
            text -> items(text).map(Kinds::lagLimit).toList());

    private Kinds() {}

    /** A whole number from {@code least} to {@code most}, counted in {@code unit}. */
    static Kind<Integer> integer(String unit, int least, int most) {
        return new Kind<>(unit + ", " + least + " to " + most, text -> Math.toIntExact(inRange(text, least, most)));
    }

    /** As {@link #integer}, beyond 32 bits. */
    static Kind<Long> bigInteger(String unit, long least, long most) {
        return new Kind<>(unit + ", " + least + " to " + most, text -> inRange(text, least, most));
    }

    /** One of an enum's constants, in any case. */
    static <E extends Enum<E>> Kind<E> word(Class<E> words) {
        Map<String, E> byText = new LinkedHashMap<>();
        for (E word : words.getEnumConstants()) {
            byText.put(word.name().toLowerCase(Locale.ROOT), word);
        }
        return new Kind<>("one of " + String.join(", ", byText.keySet()), text -> {
            E word = byText.get(text.toLowerCase(Locale.ROOT));
            if (word == null) {
                throw new IllegalArgumentException();
            }
            return word;
        });
    }

    private static long inRange(String text, long least, long most) {
        long value = Long.parseLong(text);
        requireValue(value >= least && value <= most);
        return value;
    }

    private static String nodeId(String text) {
        requireValue(NODE_ID.matcher(text).matches());
        return text;
    }

    private static String host(String text) {
        requireValue(HostPort.isHost(text));
        return text;
    }

    private static Path path(String text) {
        requireValue(!text.isBlank() && !text.startsWith("~"));
        return Path.of(text).toAbsolutePath().normalize();
    }

    private static Optional<Path> file(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(path(text));
    }

    private static HostPort hostPort(String text) {
        HostPort address = HostPort.parse(text).orElseThrow(IllegalArgumentException::new);
        requireValue(!isWildcard(address.host()));
        return address;
    }

    /** Returns whether the host is a wildcard address, which can be bound but not connected to. */
    static boolean isWildcard(String host) {
        return WILDCARD.matcher(host).matches();
    }

    private static boolean bool(String text) {
        requireValue(text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false"));
        return text.equalsIgnoreCase("true");
    }

    private static String broker(String text) {
        if (!text.isEmpty()) {
            PositionKey.of(text, "topic", "group", 0);
        }
        return text;
    }

    private static List<MemberAddress> members(String text) {
        List<MemberAddress> members = new ArrayList<>();
        Set<String> nodeIds = new HashSet<>();
        // Texts, because the first call of a record's hashCode would slow a node's start.
        Set<String> addresses = new HashSet<>();
        for (String member : text.split(",", -1)) {
            int equals = member.indexOf('=');
            requireValue(equals > 0);
            String nodeId = nodeId(member.substring(0, equals).strip());
            HostPort address = hostPort(member.substring(equals + 1).strip());
            requireValue(nodeIds.add(nodeId) && addresses.add(address.host() + " " + address.port()));
            members.add(new MemberAddress(nodeId, address.host(), address.port()));
        }
        requireValue(members.size() <= MEMBERS_MAX);
        return List.copyOf(members);
    }

    private static Stream<String> items(String text) {
        return Arrays.stream(text.split(",", -1)).map(String::strip).filter(item -> !item.isEmpty());
    }

    private static MeteredGroups.Limit lagLimit(String text) {
        Matcher parts = LAG_LIMIT.matcher(text);
        requireValue(parts.matches());
        long number = Long.parseLong(parts.group(2));
        LagLimit limit = switch (parts.group(3)) {
            case "" -> new LagLimit(number, PositionStanding.UNKNOWN);
            case "s" -> new LagLimit(PositionStanding.UNKNOWN, TimeUnit.SECONDS.toMillis(number));
            case "m" -> new LagLimit(PositionStanding.UNKNOWN, TimeUnit.MINUTES.toMillis(number));
            case "h" -> new LagLimit(PositionStanding.UNKNOWN, TimeUnit.HOURS.toMillis(number));
            default -> new LagLimit(PositionStanding.UNKNOWN, TimeUnit.DAYS.toMillis(number));
        };
        return new MeteredGroups.Limit(new GroupPattern(parts.group(1)), limit);
    }

    private static void requireValue(boolean good) {
        if (!good) {
            throw new IllegalArgumentException();
        }
    }
}
