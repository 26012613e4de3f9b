package io.tidemark.raft.storage;

import com.alipay.sofa.jraft.option.SnapshotCopierOptions;
import com.alipay.sofa.jraft.rpc.RaftClientService;
import com.alipay.sofa.jraft.util.Endpoint;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The leader's snapshot, in a form that JRaft's copier can parse. The copier splits {@code remote://host:port/reader} at
 * every colon, which fails for an IPv6 address. It therefore gets a placeholder host, and a client that sends its
 * requests to the real one.
 */
record SnapshotSource(String uri, SnapshotCopierOptions options) {

    private static final Pattern IPV6_URI = Pattern.compile("remote://(\\[[^]]+]):([0-9]{1,5})/(.*)");

    static SnapshotSource of(String uri, SnapshotCopierOptions options) {
        Matcher parts = IPV6_URI.matcher(uri);
        if (!parts.matches()) {
            return new SnapshotSource(uri, options);
        }
        Endpoint leader = new Endpoint(parts.group(1), Integer.parseInt(parts.group(2)));
        return new SnapshotSource(
                "remote://ipv6-leader:" + leader.getPort() + "/" + parts.group(3),
                new SnapshotCopierOptions(
                        options.getGroupId(),
                        sendingTo(leader, options.getRaftClientService()),
                        options.getTimerManager(),
                        options.getRaftOptions(),
                        options.getNodeOptions()));
    }

    private static RaftClientService sendingTo(Endpoint leader, RaftClientService client) {
        InvocationHandler redirect = (proxy, method, arguments) -> {
            if (arguments != null && arguments[0] instanceof Endpoint) {
                arguments[0] = leader;
            }
            try {
                return method.invoke(client, arguments);
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        };
        return (RaftClientService) Proxy.newProxyInstance(
                RaftClientService.class.getClassLoader(), new Class<?>[] {RaftClientService.class}, redirect);
    }
}
