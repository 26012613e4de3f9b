package io.tidemark.raft.identity;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.storage.ChecksummedFile;
import io.tidemark.raft.storage.DataDirectory;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Raft address at which a data directory was last a member. Raft's configuration holds only addresses, so without this
 * record a node cannot tell a changed address from a removal. A bootstrap member's first address is in its identity; any
 * other address is in a file that the first release does not write. The record is advisory, so a failure to read or write it
 * is only logged. One thread writes; any thread reads.
 */
public final class AddressRecord {

    private static final Logger LOG = LoggerFactory.getLogger(AddressRecord.class);

    private final ChecksummedFile file;

    /** Ties the file to the identity, so that the file is ignored once the node has started empty. */
    private String incarnation = "";

    private volatile Optional<Endpoint> last = Optional.empty();

    /** Reads the record. The directory's identity must be final. */
    public AddressRecord(DataDirectory directory) {
        this.file = new ChecksummedFile(directory.addressFile(), "address");
        try {
            Optional<StoredIdentity> identity = new IdentityFile(directory).read();
            incarnation = identity.map(StoredIdentity::incarnation).orElse("");
            last = readFile()
                    .or(() -> identity.filter(StoredIdentity::isBootstrapMember)
                            .map(own -> own.bootstrapMembers().get(own.nodeId()))
                            .map(BootstrapMember::address));
        } catch (IOException e) {
            LOG.warn("cannot determine this node's last address from {}", file.path(), e);
        }
    }

    private Optional<Endpoint> readFile() throws IOException {
        Map<String, String> fields = file.exists() ? file.read() : Map.of();
        PeerId peer = new PeerId();
        return incarnation.equals(fields.get("incarnation")) && peer.parse(fields.getOrDefault("address", ""))
                ? Optional.of(peer.getEndpoint())
                : Optional.empty();
    }

    /** Returns the address; empty if it is unknown. */
    public Optional<Endpoint> last() {
        return last;
    }

    /** Records that the directory is a member at this address. Writes only if the address is new. */
    public void update(Endpoint address) {
        if (last.equals(Optional.of(address))) {
            return;
        }
        last = Optional.of(address);
        try {
            file.write(Map.of("incarnation", incarnation, "address", address.toString()));
        } catch (IOException e) {
            LOG.warn("cannot write {}; the next start will retry", file.path(), e);
        }
    }
}
