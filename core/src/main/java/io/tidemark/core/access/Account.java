package io.tidemark.core.access;

import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestSigner;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** An account with its signing secrets, permissions and limits. */
public final class Account {

    /** The current and the previous secret, each with and without its quotes. */
    private static final int SECRETS_MAX = 4;

    private final String name;
    private final List<RequestSigner> signers;
    private final List<RequestSigner> previousSigners;
    private final List<Grant> grants;
    private final List<NamePattern> brokers;
    private final Map<AccountLimit, Integer> limits;

    /**
     * @param signers one signer per spelling of the current secret; empty for the anonymous account
     * @param previousSigners the same for the previous secret, during a rotation
     */
    Account(
            String name,
            List<RequestSigner> signers,
            List<RequestSigner> previousSigners,
            List<Grant> grants,
            List<NamePattern> brokers,
            Map<AccountLimit, Integer> limits) {
        this.name = name;
        this.signers = Stream.concat(signers.stream(), previousSigners.stream()).toList();
        this.previousSigners = List.copyOf(previousSigners);
        this.grants = List.copyOf(grants);
        this.brokers = List.copyOf(brokers);
        this.limits = Map.copyOf(limits);
    }

    public String name() {
        return name;
    }

    /**
     * Returns whether this account signed the request. A failed check takes equally long for any number of secrets, so
     * that timing reveals nothing about the account.
     */
    boolean hasSigned(RemotingCommand request) {
        for (int i = 0; i < SECRETS_MAX && !signers.isEmpty(); i++) {
            if (signers.get(i % signers.size()).hasSigned(request)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a request was signed with the secret that a rotation is about to end. */
    public boolean hasSignedWithPrevious(RemotingCommand request) {
        return previousSigners.stream().anyMatch(signer -> signer.hasSigned(request));
    }

    /**
     * Returns whether the account has a permission on all offsets of a topic and group.
     *
     * @param topic the topic, or "" for every topic
     * @param group the group, or "" for every group
     */
    public boolean may(Permission needed, String topic, String group) {
        // A plain loop, because this runs on an event loop for each row of a batch.
        boolean allowed = false;
        for (Grant grant : grants) {
            if (grant.denies(topic, group)) {
                return false;
            }
            allowed = allowed || grant.allows(needed, topic, group);
        }
        return allowed;
    }

    /** Returns whether a DENY entry covers any part of the topic and group, which are given as for {@link #may}. */
    public boolean isDenied(String topic, String group) {
        return grants.stream().anyMatch(grant -> grant.denies(topic, group));
    }

    /**
     * Returns whether the account's {@code brokers} entry lets it send the broker plug-in's requests for a broker.
     * Grants, including DENY, do not affect this, because a broker owns all of its offsets.
     */
    public boolean mayActAs(String brokerName) {
        for (NamePattern pattern : brokers) {
            if (pattern.covers(brokerName)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the patterns of the account's {@code brokers} entry, in file order. */
    public List<NamePattern> brokers() {
        return brokers;
    }

    /** Returns the account's own limit, where 0 means unlimited, or empty if the default applies. */
    public OptionalInt limit(AccountLimit limit) {
        Integer most = limits.get(limit);
        return most == null ? OptionalInt.empty() : OptionalInt.of(most);
    }

    /** Returns the account's grants, in file order. */
    public List<Grant> grants() {
        return grants;
    }
}
