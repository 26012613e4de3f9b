package io.tidemark.raft.rpc;

import io.tidemark.raft.thread.Threads;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The IP addresses of other nodes' host names. Lookups run in the background, because JRaft connects while it holds its
 * lock, and a silent resolver would then stop elections. A name keeps its last good addresses while lookups fail.
 * Thread-safe.
 *
 * <p>A name is looked up again whenever it is used, at most once per {@link #REFRESH_NANOS}. A node polls every member
 * each second, so members' names stay current, and former members cause no lookups.
 */
final class PeerNames {

    private static final Logger LOG = LoggerFactory.getLogger(PeerNames.class);

    private static final long REFRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final Pattern LITERAL = Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}|.*:.*");

    private final Resolver resolver;
    private final Map<String, Name> names = new ConcurrentHashMap<>();
    private final Set<Listener> listeners = ConcurrentHashMap.newKeySet();

    /** Looks up a name; may block for a long time. */
    @FunctionalInterface
    interface Resolver {
        InetAddress[] lookUp(String host) throws UnknownHostException;
    }

    /** Receives the result of every successful lookup. Must not block. */
    @FunctionalInterface
    interface Listener {
        void resolved(String host, List<InetAddress> addresses);
    }

    PeerNames(Resolver resolver) {
        this.resolver = resolver;
    }

    /** Returns whether the host is an IP address, which needs no lookup. */
    static boolean isLiteral(String host) {
        return LITERAL.matcher(host).matches();
    }

    void addListener(Listener listener) {
        listeners.add(listener);
    }

    /**
     * Returns one of the host's last good addresses, and starts a lookup if one is due. Never blocks.
     *
     * @param failed the address to which the last attempt failed, or null. A node listens on only one of its name's addresses
     */
    InetAddress address(String host, @Nullable InetAddress failed) throws UnknownHostException {
        refresh(host);
        return name(host).address(failed);
    }

    /** Starts a lookup if one is due. Never blocks. */
    void refresh(String host) {
        name(host).refresh();
    }

    /** Starts a lookup if one is due. The result completes when the host's first lookup ends, or after the timeout. */
    CompletableFuture<?> firstLookup(String host, Duration timeout) {
        Name name = name(host);
        name.refresh();
        return name.lookedUp.copy().completeOnTimeout(false, timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    private Name name(String host) {
        return names.computeIfAbsent(host, Name::new);
    }

    private final class Name {

        final String host;
        final boolean literal;
        final CompletableFuture<Boolean> lookedUp;

        // Guarded by this.
        private List<InetAddress> addresses = List.of();
        private boolean running;
        private boolean failing;
        private long dueNanos = System.nanoTime();

        Name(String host) {
            this.host = host;
            this.literal = isLiteral(host);
            this.lookedUp = literal ? CompletableFuture.completedFuture(true) : new CompletableFuture<>();
        }

        synchronized InetAddress address(@Nullable InetAddress failed) throws UnknownHostException {
            if (literal) {
                return InetAddress.getByName(host);
            }
            if (addresses.isEmpty()) {
                throw new UnknownHostException(
                        failing ? "the name does not resolve" : "the DNS resolver has not responded");
            }
            return addresses.get(failed == null ? 0 : (addresses.indexOf(failed) + 1) % addresses.size());
        }

        synchronized void refresh() {
            if (!literal && !running && System.nanoTime() - dueNanos >= 0) {
                // A thread per lookup, so that a name whose lookup hangs does not delay the others.
                Threads.create("raft-names", this::lookUp).start();
                running = true;
            }
        }

        private void lookUp() {
            try {
                List<InetAddress> found = List.of(resolver.lookUp(host));
                List<InetAddress> before = succeeded(found);
                if (!Set.copyOf(before).equals(Set.copyOf(found))) {
                    LOG.info(
                            "host={} resolves to {}",
                            host,
                            found.stream().map(InetAddress::getHostAddress).toList());
                }
                listeners.forEach(listener -> listener.resolved(host, found));
            } catch (UnknownHostException e) {
                if (failed()) {
                    LOG.warn("cannot resolve host={}; keeping its last address, if any: {}", host, e.getMessage());
                }
            } finally {
                finished();
                lookedUp.complete(true);
            }
        }

        /** Returns the previous addresses. */
        private synchronized List<InetAddress> succeeded(List<InetAddress> found) {
            List<InetAddress> before = addresses;
            addresses = found;
            failing = false;
            return before;
        }

        /** Returns whether this is the first of a series of failures. */
        private synchronized boolean failed() {
            boolean first = !failing;
            failing = true;
            return first;
        }

        private synchronized void finished() {
            running = false;
            dueNanos = System.nanoTime() + REFRESH_NANOS;
        }
    }
}
