package io.tidemark.raft.identity;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.StoreSettings;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The settings that identify a node and its peers.
 *
 * @param nodeId this node's id
 * @param members the Raft addresses of all members by node id, including this node
 * @param form whether a node with an empty directory may bootstrap a new cluster with the other members
 * @param waitWhenEmpty whether a node without usable data waits for an operator's command instead of exiting
 */
public record IdentitySettings(
        String nodeId, SortedMap<String, Endpoint> members, boolean form, boolean waitWhenEmpty) {

    /** Node ids appear between '=' and ',' in files and messages, so they must contain neither. */
    private static final Pattern NODE_ID = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    public IdentitySettings {
        members = new TreeMap<>(members);
        for (String member : members.keySet()) {
            requireArgument(NODE_ID.matcher(member).matches(), "nodeId=" + member + ", expected " + NODE_ID);
        }
        requireArgument(members.containsKey(nodeId), "nodeId=" + nodeId + " is not one of members=" + members.keySet());
    }

    /** Creates the settings of a node that exits if it has lost its data. */
    public IdentitySettings(String nodeId, SortedMap<String, Endpoint> members, boolean form) {
        this(nodeId, members, form, false);
    }

    public Endpoint address() {
        return Objects.requireNonNull(members.get(nodeId));
    }

    /** All members but this node. */
    public SortedMap<String, Endpoint> peers() {
        TreeMap<String, Endpoint> peers = new TreeMap<>(members);
        peers.remove(nodeId);
        return peers;
    }

    /** Returns the members in a canonical form, so that nodes can compare their settings. */
    String membersText() {
        return members.entrySet().stream()
                .map(member -> member.getKey() + "=" + member.getValue())
                .collect(Collectors.joining(","));
    }

    private static void requireArgument(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    /** Extracts the identity settings from those of a store. */
    public static IdentitySettings of(StoreSettings settings) {
        SortedMap<String, Endpoint> members = new TreeMap<>();
        settings.members().forEach(member -> members.put(member.nodeId(), member.endpoint()));
        return new IdentitySettings(settings.nodeId(), members, settings.form(), settings.waitWhenEmpty());
    }
}
