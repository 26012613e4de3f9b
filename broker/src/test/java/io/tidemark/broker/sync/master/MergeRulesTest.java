package io.tidemark.broker.sync.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.RulesFixture;
import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.lineage.Stamps;
import io.tidemark.broker.sync.port.Mode;
import io.tidemark.broker.sync.table.StoredOffsets;
import io.tidemark.broker.sync.table.TableCopy;
import io.tidemark.broker.sync.term.ServedOffsets;
import io.tidemark.broker.wire.MasterClaim;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Merges one position. The result lists its offset, and then: whether its reset is {@code pending}, its row needs a new {@code stamp}
 * or keeps its {@code own},
 * the table {@code forks} from Tidemark's, the position must be {@code sent}, and what the merge has counted.
 */
class MergeRulesTest extends RulesFixture {
    @ParameterizedTest
    @CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
            log       | table              | own  | stored | how           | result
            SAME      | 2:19 same          | 100  | 100    | -             | 100
            SAME      | 2:19 same          | 100  | 200    | -             | 200 outdated
            SAME      | 2:19 same          | 200  | 100    | -             | 200 sent
            SAME      | 2:19               | 200  | 100    | -             | 100 outdated rewound
            SAME      | 2:20               | 200  | 100    | -             | 200 sent
            SAME      | 1:10               | 200  | 100    | -             | 200 stamp forks sent declined
            SAME      | 2:22               | 100  | 200    | -             | 100 own forks sent
            SAME      | 2:22               | 200  | 100    | unseen        | 200 own forks sent
            SAME      | 2:22               | 100  | 200    | unseen        | 100 own forks sent declined
            SAME      | 2:22 replaced      | 100  | 200    | -             | 100 stamp forks sent declined
            SAME      | 3:30               |      | 0      | -             | -1 own forks sent
            SAME      | 2:19 same          | 100  | 950    | -             | 100 forks sent
            SAME      | 2:19 same          | 100  | 1500   | unseen writer | 1000 sent outdated
            SAME      | 2:19 same          | 100  | 1500   | unseen        | 900 sent outdated declined
            SAME      | 2:19 same          | 100  | 1500   | unseen dledger | 1000 sent outdated
            SAME      | 3:30 same detached | 100  | 950    | unseen writer | 900 sent outdated declined
            SAME      | 2:19 same          | 1200 | 1500   | unseen writer | 1200 sent outdated
            SAME      | 2:19 same          | 200  | 100    | unseen        | 100 stamp outdated rewound
            SAME      | 2:19               | 100  | 150    | moved         | 150 outdated
            SAME      | 2:19               | 100  | 200    | moved         | 150 forks sent outdated
            SAME      | 2:19               | 120  | 100    | moved         | 150 stamp forks sent outdated
            SAME      | 2:19               | 100  | 200    | observer      | 100 forks outdated retained repeats=100
            SAME      | 2:19               | 100  | 200    | observer moved | 150 forks sent outdated
            SAME      | 2:19               | 100  |        | -             | -1
            SAME      | 2:19 same          | 100  |        | -             | 100 sent
            SAME      | 2:19 unmerged      | 100  |        | -             | 100 stamp forks sent
            SAME      | 2:19 same          | 100  |        | overflow      | -1 stamp
            SHORT     | 2:19 same          | 100  | 200    | -             | 100 forks sent declined
            SHORT     | 2:19 same          | 200  | 100    | -             | 200 sent
            SHORT     | 2:19               | 200  | 100    | -             | 200 own forks sent declined
            SHORT     | 2:19 same          | 1000 | 1500   | -             | 1000 forks sent
            UNCLAIMED | 0:0 unmerged       | 100  | 200    | -             | 100 own forks sent
            SAME      | 2:19               | 200  | 100    | held          | 100 pending rewound
            SAME      | 2:19 same          | 200  | 100    | held          | 100 pending rewound
            SAME      | 2:20 same          | 100  | 100    | held          | 100 pending
            SAME      | 2:20 same          |      | 100    | held          | 100 pending
            SAME      | 2:20 same          | 200  | 100    | held          | 200 sent
            SAME      | 2:20               | 200  | 100    | held          | 100 pending rewound
            SAME      | 2:20               | 200  | 100    | held served   | 200 sent
            SAME      | 2:20               | 100  | 100    | held moved    | 150 sent
            SAME      | 2:20 seen          | 200  | 100    | held          | 200 stamp sent
            SAME      | 3:30               | 200  | 100    | held          | 100 pending rewound
            SAME      | 0:0                | 200  | 100    | held          | 200 stamp forks sent dropped
            SAME      | 2:20 same          | 1500 | 1500   | held          | 1500 sent
            SAME      | 2:20 same          | 200  | 100    | held overflow | 100 pending stamp rewound
            SAME      | 2:20 same          | 200  | 100    | held unseen   | 100 pending stamp rewound
            SAME      | 2:19               | 100  | 1500   | held          | 1000 pending stamp sent
            SAME      | 2:19               | 100  | 1500   | held unseen   | 1500 pending stamp
            SHORT     | 2:19               | 100  | 700    | held          | 500 pending stamp sent
            SHORT     | 2:19               | 700  | 700    | held          | 700 pending own
            UNCLAIMED | 2:19               | 200  | 100    | held          | 200 own sent dropped
            SAME      | 2:20 same          | 100  | 5000   | clone         | 2000 pending stamp sent
            SAME      | 2:19 replaced      | 100  | 100    | clone         | 100 stamp forks sent dropped
            """)
    void merges(
            Evidence.Log relation, String table, @Nullable Long own, @Nullable Long stored, String how, String result)
            throws IOException {
        broker.mode = how.contains("observer") ? Mode.OBSERVE : Mode.FULL;
        broker.isCommittedByMajority = how.contains("dledger");
        context = contextOf(broker);
        if (own != null) {
            broker.commit(ROW, 0, own);
        }
        MasterClaim claim = claim(relation);
        if (how.contains("writer")) {
            String store = Long.toString(context.store.record.id(), Character.MAX_RADIX);
            claim = claim.with(claim.lineage.replace("store=1:", "store=" + store + ":"), claim.logPosition);
        }
        Evidence evidence = evidence(claim, table);
        context.store.mark.replace(context.store.mark.read(), evidence.own);
        Origin origin = new Origin(context.store, broker.end, () -> {});
        broker.end = 2_000;
        if (how.contains("moved")) {
            broker.commit(ROW, 0, 150);
        }
        if (how.contains("served")) {
            origin.witness.follow(evidence.lineage);
            origin.witness.servedReset(ROW, 0, evidence.lineage);
        }
        store(stored, how);
        Merge merge = new Merge(
                context.store,
                context.inbox,
                context.notices,
                new StoredOffsets(tidemark.connect(), evidence.claim, 0),
                evidence,
                origin,
                new ServedOffsets(context.store));

        assertThat(describe(merge, merge.run())).isEqualTo(result);
    }

    private void store(@Nullable Long offset, String how) throws IOException {
        if (how.contains("unseen") || how.contains("clone") || how.contains("overflow")) {
            tidemark.connect().claim(0, 0, broker.address, 1, false);
        }
        if (offset != null && how.contains("clone")) {
            tidemark.replace(ROW, Map.of(0, offset));
        } else if (offset != null && how.contains("held")) {
            tidemark.reset(ROW, 0, offset);
        } else if (offset != null) {
            tidemark.set(ROW, 0, offset);
        }
        if (how.contains("overflow")) {
            tidemark.overflow();
        }
    }

    private String describe(Merge merge, TableCopy copy) {
        return broker.offset(ROW, 0)
                + (broker.isResetPending(ROW, 0) ? " pending" : "")
                + (merge.stamps().of(Stamps.bucket(ROW)) == Stamps.UNKNOWN ? " stamp" : "")
                + (merge.stamps().of(Stamps.bucket(ROW)) == 8 ? " own" : "")
                + (merge.report.includesStored ? "" : " forks")
                + (copy.countChanges() > 0 ? " sent" : "")
                + " outdated".repeat(merge.report.outdated)
                + " rewound".repeat(merge.report.rewound)
                + " declined".repeat(merge.report.declined)
                + " dropped".repeat(merge.report.dropped.size())
                + " retained"
                        .repeat(context.inbox.retained.supersede(row -> true).size())
                + observedRepeats();
    }

    /** Returns what an observer counts for a consumer that starts now. */
    private String observedRepeats() {
        context.store.avoided.started(ROW, 0);
        String record = context.store.avoided.takeRecord(true, false, () -> "", Long.MAX_VALUE);
        return record == null ? "" : record.replaceFirst(".*mode=(?:observe(.*)|full.*)\\)", "$1");
    }
}
