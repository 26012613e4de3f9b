package io.tidemark.raft.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.StoreSettings.MemberAddress;
import io.tidemark.raft.storage.ConfigurationHistory;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MembersTest {

    @Test
    void theSettingsNameTheOthersOnlyUntilTheLogHasAConfiguration() {
        Members members =
                new Members("n1", List.of(new MemberAddress("n1", "h1", 1), new MemberAddress("n2", "h2", 1)));
        assertThat(members.others()).containsExactly(new Endpoint("h2", 1));

        members.follow(
                () -> Optional.of(new ConfigurationHistory.Entry(1, new Configuration(List.of(members.self())))));

        assertThat(members.others()).isEmpty();
    }
}
