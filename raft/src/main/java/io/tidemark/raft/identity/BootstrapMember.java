package io.tidemark.raft.identity;

import com.alipay.sofa.jraft.util.Endpoint;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One of the nodes that bootstrapped a cluster.
 *
 * @param incarnation the random id of its data directory at that time
 * @param address its Raft address at that time
 */
record BootstrapMember(String incarnation, Endpoint address) {

    /** Returns all bootstrap members in the form "n1=incarnation@host:port,n2=…", ordered by node id. */
    static String text(SortedMap<String, BootstrapMember> bootstrapMembers) {
        return bootstrapMembers.entrySet().stream()
                .map(member -> member.getKey() + "=" + member.getValue().incarnation() + "@"
                        + member.getValue().address())
                .collect(Collectors.joining(","));
    }

    /** Parses the output of {@link #text}; null if the text is invalid. */
    static @Nullable SortedMap<String, BootstrapMember> parse(String text) {
        TreeMap<String, BootstrapMember> bootstrapMembers = new TreeMap<>();
        for (String member : text.isEmpty() ? new String[0] : text.split(",", -1)) {
            int equals = member.indexOf('=');
            int at = member.indexOf('@');
            int colon = member.lastIndexOf(':');
            if (equals < 1 || at < equals || colon < at) {
                return null;
            }
            try {
                Endpoint address =
                        new Endpoint(member.substring(at + 1, colon), Integer.parseInt(member.substring(colon + 1)));
                bootstrapMembers.put(
                        member.substring(0, equals), new BootstrapMember(member.substring(equals + 1, at), address));
            } catch (NumberFormatException e) {
                return null;
            }
        }
        return bootstrapMembers;
    }

    static boolean isListed(Map<String, BootstrapMember> bootstrapMembers, String nodeId, String incarnation) {
        BootstrapMember member = bootstrapMembers.get(nodeId);
        return member != null && member.incarnation().equals(incarnation);
    }
}
