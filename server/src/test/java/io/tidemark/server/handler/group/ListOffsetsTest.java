package io.tidemark.server.handler.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.GroupOffsetsBody;
import io.tidemark.core.protocol.ListOffsetsRequestHeader;
import io.tidemark.core.protocol.PageResponseHeader;
import io.tidemark.core.protocol.PositionList;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.server.remoting.RequestFixture;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Our request for all positions, page by page. */
class ListOffsetsTest extends RequestFixture {

    @Test
    void listsAllGroupsAndBrokersAndMarksHeldPositions() throws Exception {
        commit(CommitOffsetsBody.builder()
                .add("", "orders", "billing", 0, 5)
                .add("broker-b", "orders", "billing", 3, 6)
                .add("", "refunds", "audit", 0, 7));
        CommitOffsetsBody reset =
                CommitOffsetsBody.builder().add("", "refunds", "audit", 0, 1).build();
        assertThat(call(RequestCode.RESET_OFFSETS, ExtFields.EMPTY, reset.encode())
                        .code())
                .isZero();

        RemotingCommand response = list("", Consistency.LINEARIZABLE);

        assertThat(PageResponseHeader.from(response.extFields())).isEqualTo(new PageResponseHeader(2, false, false));
        assertThat(positions(response))
                .containsExactlyInAnyOrder(
                        "orders@billing/0=5", "orders@billing@broker-b/3=6", "refunds@audit/0=1 held");
    }

    @Test
    void pagesCoverTheWholeTableAndNeverSplitARow() throws Exception {
        List<String> expected = new ArrayList<>();
        for (int group = 0; group < 9; group++) {
            CommitOffsetsBody.Builder batch = CommitOffsetsBody.builder();
            for (int queue = 0; queue < 20_000; queue++) {
                batch.add("", "orders", "g" + group, queue, group);
                expected.add("orders@g" + group + "/" + queue + "=" + group);
            }
            commit(batch);
        }

        List<String> found = new ArrayList<>();
        List<Integer> pages = new ArrayList<>();
        String after = "";
        boolean more = true;
        while (more) {
            RemotingCommand response = list(after, Consistency.LINEARIZABLE);
            List<String> page = positions(response);
            found.addAll(page);
            pages.add(page.size());
            String last = page.get(page.size() - 1);
            after = last.substring(0, last.indexOf('/'));
            more = PageResponseHeader.from(response.extFields()).more();
        }

        assertThat(pages).containsExactly(60_000, 60_000, 60_000);
        assertThat(found).hasSameSizeAs(expected);
        assertThat(new HashSet<>(found)).isEqualTo(new HashSet<>(expected));
    }

    @Test
    void anEmptyTableIsAnEmptyPage() throws Exception {
        RemotingCommand response = list("", Consistency.STALE);

        assertThat(positions(response)).isEmpty();
        assertThat(PageResponseHeader.from(response.extFields())).isEqualTo(new PageResponseHeader(0, true, false));
    }

    @Test
    void listingFailsWithoutALeader() throws Exception {
        served.store.failWith(new StoreFailure(FailureKind.UNAVAILABLE, "no leader"));

        assertThat(list("", Consistency.LINEARIZABLE).code()).isEqualTo(14);
    }

    private RemotingCommand list(String after, Consistency consistency) throws Exception {
        return call(RequestCode.LIST_OFFSETS, new ListOffsetsRequestHeader(after, consistency).toFields());
    }

    private static List<String> positions(RemotingCommand response) {
        assertThat(response.code()).as(response.remark()).isZero();
        GroupOffsetsBody body = GroupOffsetsBody.decode(response.body());
        PositionList list = body.positions();
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < list.size(); i++) {
            int row = list.rowOf(i);
            String broker = list.broker(row).isEmpty() ? "" : "@" + list.broker(row);
            texts.add(list.topic(row) + "@" + list.group(row) + broker + "/" + list.queueId(i) + "=" + body.offset(i)
                    + (body.held(i) ? " held" : ""));
        }
        return texts;
    }
}
