package io.tidemark.core.access;

import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestSigner;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** One account: what its requests are signed with, and what it may do. */
public final class Account {

    /** The current and the previous secret, each with and without its quotes. */
    private static final int SECRETS_MAX = 4;

    private final String name;
    private final List<RequestSigner> signers;
    private final List<Grant> grants;
    private final Map<AccountLimit, Integer> limits;

    /** @param signers of its secrets, of which it may have two while they change; none when it signs nothing */
    Account(String name, List<RequestSigner> signers, List<Grant> grants, Map<AccountLimit, Integer> limits) {
        this.name = name;
        this.signers = List.copyOf(signers);
        this.grants = List.copyOf(grants);
        this.limits = Map.copyOf(limits);
    }

    public String name() {
        return name;
    }

    /**
     * Whether the request's signature is this account's. Finding that it is not takes as long with one secret as with
     * several: it shall tell nothing of the account.
     */
    boolean hasSigned(RemotingCommand request) {
        for (int i = 0; i < SECRETS_MAX && !signers.isEmpty(); i++) {
            if (signers.get(i % signers.size()).hasSigned(request)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether it may do this with all offsets of a topic and a group.
     *
     * @param topic its name, or "" for every topic
     * @param group its name, or "" for every group
     */
    public boolean may(Permission needed, String topic, String group) {
        // Asked for each row of a batch, on an event loop: a plain loop.
        boolean allowed = false;
        for (Grant grant : grants) {
            if (grant.denies(topic, group)) {
                return false;
            }
            allowed = allowed || grant.allows(needed, topic, group);
        }
        return allowed;
    }

    /** Whether an entry forbids a part of this, whatever others allow; with names as for {@link #may}. */
    public boolean isDenied(String topic, String group) {
        return grants.stream().anyMatch(grant -> grant.denies(topic, group));
    }

    /** How much it may have of this, 0 for as much as it wants; empty when that is as for all others. */
    public OptionalInt limit(AccountLimit limit) {
        Integer most = limits.get(limit);
        return most == null ? OptionalInt.empty() : OptionalInt.of(most);
    }

    /** Its entries, in the order of the file. */
    public List<Grant> grants() {
        return grants;
    }
}
