package io.tidemark.cli.broker;

import io.tidemark.advice.spelling.ShellWord;
import io.tidemark.cli.connect.BrokerAccess;
import io.tidemark.client.BrokerQueues;
import io.tidemark.client.BrokerTables;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.BrokerVerdict.Member;
import io.tidemark.core.protocol.verdict.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether one broker's master may be restarted: each slave must resume from Tidemark's offsets, or copy its master's. It reads
 * the brokers themselves, because in a rollout or a back-out one side has no plug-in. Not thread-safe.
 */
final class RestartCheck {
    /** A fixed slave of RocketMQ 5 copies every 63 s, and all others more often. */
    private static final Duration COPY_TIMEOUT = Duration.ofSeconds(75);

    private static final long MASTER_ID = 0;

    // The bits of RocketMQ's brokerPermission.
    private static final int READ = 4;
    private static final int READ_AND_WRITE = 6;

    private final BrokerAccess.Opener opener;
    private final @Nullable String nameServers;
    private final Duration wait;

    /** By the addresses of the master and the slave. */
    private final Map<List<String>, Followed> copies = new HashMap<>();

    private record Followed(SlaveCopy copy, Duration since) {}

    /** The replicas by broker id, and the name server that has listed them. */
    private record Replicas(String nameServer, SortedMap<Long, String> addresses) {}

    /**
     * Why the master must not be restarted now.
     *
     * @param summary a clause for the time of waiting; "" if that is too short to mention
     * @param details sentences with the cause and the remedy
     * @param isFinal whether the time to wait for its end is over
     */
    record Obstacle(String summary, String details, boolean isFinal) {}

    private interface Question<T> {
        T ask(BrokerTables server) throws TidemarkException;
    }

    /** Something that the decision needs is not known. The message has the remedy. */
    private static final class UnknownException extends Exception {
        private static final long serialVersionUID = 1;

        UnknownException(String message, @Nullable Exception cause) {
            super(message, cause);
        }
    }

    /**
     * @param nameServers null for those that the broker uses
     * @param wait for how long something may stay unknown
     */
    RestartCheck(BrokerAccess.Opener opener, @Nullable String nameServers, Duration wait) {
        this.opener = opener;
        this.nameServers = nameServers;
        this.wait = wait;
    }

    /** Checks once, at this time after the command's start. */
    Optional<Obstacle> poll(BrokerVerdict broker, Duration elapsed) {
        List<Member> slaves = broker.members().stream()
                .filter(member -> !member.role().equals("master"))
                .toList();
        // The last report of a process that was just killed still looks healthy.
        if (!wait.isZero()
                && broker.members().stream()
                        .anyMatch(member -> reports(member) && member.reportAgeMillis() >= elapsed.toMillis())) {
            return Optional.of(new Obstacle("", "", false));
        }
        boolean hasMaster = broker.members().stream()
                .anyMatch(member -> reports(member) && member.role().equals("master"));
        if (hasMaster && !broker.kind().equals("settling") && slaves.stream().allMatch(RestartCheck::isProtected)) {
            return Optional.empty();
        }
        try {
            return compare(broker, slaves, elapsed);
        } catch (UnknownException e) {
            copies.clear();
            return Optional.of(new Obstacle(
                    "the replicas of " + broker.broker() + " cannot be compared yet",
                    "It is not known whether its slaves have its offsets, because " + e.getMessage(),
                    elapsed.compareTo(wait) >= 0));
        }
    }

    private Optional<Obstacle> compare(BrokerVerdict broker, List<Member> slaves, Duration elapsed)
            throws UnknownException {
        Replicas replicas = locate(broker);
        String master = replicas.addresses().get(MASTER_ID);
        if (master == null || replicas.addresses().size() <= slaves.size()) {
            throw new UnknownException(
                    "the name server " + replicas.nameServer() + " does not list "
                            + (master == null ? "a master" : "all of them")
                            + ". Start each replica, and check with --wait 5m. If one is gone for good, run 'tidemark brokers retire "
                            + ShellWord.quoted(broker.broker()) + "'.",
                    null);
        }
        Obstacle obstacle = null;
        for (String slave : replicas.addresses().tailMap(MASTER_ID + 1).values()) {
            if (slaves.stream().anyMatch(member -> member.address().equals(slave) && isProtected(member))) {
                continue;
            }
            Map<String, Map<Integer, Long>> copied = ask(slave, BrokerTables::offsets);
            Map<String, Map<Integer, Long>> current = ask(master, BrokerTables::offsets);
            Followed followed = copies.computeIfAbsent(
                    List.of(master, slave), key -> new Followed(new SlaveCopy(current), elapsed));
            if (!followed.copy().sample(current, copied) && obstacle == null) {
                boolean isFinal = elapsed.minus(followed.since()).compareTo(COPY_TIMEOUT) >= 0;
                obstacle = new Obstacle(
                        "slave " + slave + " of " + broker.broker() + " has not copied its master's offsets yet",
                        isFinal ? "Slave " + slave + " lacks " + followed.copy().lack() + ".\n" + remedy(replicas) : "",
                        isFinal);
            }
        }
        return Optional.ofNullable(obstacle);
    }

    /** The slaves pause too, because a promoted stock slave forgets what POP groups read in its first 5 s, which would be their backlog. */
    private String remedy(Replicas replicas) throws UnknownException {
        StringBuilder pause = new StringBuilder();
        StringBuilder resume = new StringBuilder();
        for (Map.Entry<Long, String> replica : replicas.addresses().entrySet()) {
            String setting = ask(replica.getValue(), BrokerTables::settings).getOrDefault("brokerPermission", "");
            int permission = setting.matches("[0-9]") ? Integer.parseInt(setting) : READ_AND_WRITE;
            String update = "\n   " + (replica.getKey() == MASTER_ID ? "Master" : "Slave")
                    + ": sh bin/mqadmin updateBrokerConfig -n " + ShellWord.quoted(replicas.nameServer()) + " -b "
                    + ShellWord.quoted(replica.getValue()) + " -k brokerPermission -v ";
            pause.append(update).append(permission & ~READ);
            resume.append(update).append(permission | READ);
        }
        return String.join(
                "\n",
                "A slave of RocketMQ 5.5.0 copies no offsets. On other releases, its broker.log has the cause. Copy them by hand:",
                "1. Pause the consumers, and wait for a minute. Producers continue." + pause,
                "2. Stop the slave. Copy config/consumerOffset.json from the master's store to the slave's. Start the slave.",
                "3. When this check passes, restart the master. When it is back, let the consumers continue." + resume);
    }

    private Replicas locate(BrokerVerdict broker) throws UnknownException {
        List<String> failures = new ArrayList<>();
        for (String nameServer : nameServers == null ? nameServersOf(broker) : split(nameServers)) {
            try (BrokerQueues connection = opener.open(nameServer)) {
                Optional<BrokerTables.Registration> found = new BrokerTables(connection)
                        .brokers().stream()
                                .filter(each -> each.brokerName().strip().equals(broker.broker()))
                                .findFirst();
                if (found.isPresent()) {
                    return new Replicas(nameServer, found.get().brokerAddrs());
                }
                failures.add(nameServer + " does not know it");
            } catch (TidemarkException | IllegalArgumentException e) {
                failures.add(BrokerAccess.describe(e));
            }
        }
        throw new UnknownException(
                "no name server lists the broker" + (failures.isEmpty() ? "" : ": " + String.join("; ", failures))
                        + ". Add --namesrv HOST:PORT with one that this host can reach.",
                null);
    }

    /** Returns the name servers of a replica that runs. Its loopback address means its own host. */
    private List<String> nameServersOf(BrokerVerdict broker) throws UnknownException {
        Optional<String> replica = broker.members().stream()
                .filter(RestartCheck::reports)
                .map(Member::address)
                .findFirst();
        if (replica.isEmpty()) {
            return List.of();
        }
        String host = replica.get().replaceFirst("[0-9]+$", "");
        return split(ask(replica.get(), BrokerTables::settings).getOrDefault("namesrvAddr", "")).stream()
                .map(address -> address.matches("(localhost|127\\.0\\.0\\.1):[0-9]+") && !host.startsWith("127.")
                        ? host + address.substring(address.indexOf(':') + 1)
                        : address)
                .toList();
    }

    private static List<String> split(String addresses) {
        return Stream.of(addresses.split("[;,\\s]", -1))
                .filter(address -> !address.isEmpty())
                .toList();
    }

    private <T> T ask(String address, Question<T> question) throws UnknownException {
        try (BrokerQueues connection = opener.open(address)) {
            return question.ask(new BrokerTables(connection));
        } catch (TidemarkException | IllegalArgumentException e) {
            throw new UnknownException(
                    address + " cannot be read: " + BrokerAccess.describe(e) + ". " + BrokerAccess.REMEDY, e);
        }
    }

    private static boolean reports(Member member) {
        return member.state().equals("reporting");
    }

    private static boolean isProtected(Member slave) {
        return reports(slave) && slave.verdict() == Verdict.PROTECTED;
    }
}
