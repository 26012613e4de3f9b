package io.tidemark.server.guard;

import static io.tidemark.server.remoting.BrokerSession.errorOf;
import static io.tidemark.server.remoting.BrokerSession.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.server.remoting.BrokerSession;
import io.tidemark.server.remoting.ServedStore;
import io.tidemark.server.routing.ServedRequest;
import io.tidemark.server.verdict.MemberReports;
import io.tidemark.table.TableSummary;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes in a cluster where broker-b is observing and broker-c is not. */
class ObservingBrokersTest {

    @AutoClose
    ServedStore served;

    BrokerSession observer;

    @BeforeEach
    void start() throws Exception {
        served = ServedStore.withDefaults();
        // No write of a broker ever ages.
        served.store.clockMillis = () -> 0;
        observer = new BrokerSession(served, "broker-b").claimed().reported(1);
        succeeded(observer.writeObserving("t@g 0=5", "%RETRY%other@other 0=1"));
        succeeded(new BrokerSession(served, "broker-c").claimed().reported(1).write("t@g 0=5", "u@other 0=5"));
    }

    /** Sends fields written as {@code a=1 b=2}, and a body with one position of each broker in {@code brokers}. */
    private RemotingCommand send(int code, String fields, String brokers) throws Exception {
        ExtFields.Builder header = ExtFields.builder();
        for (String field : fields.split(" ", -1)) {
            String[] parts = field.split("=", -1);
            header.add(parts[0], parts[1]);
        }
        if (brokers.isEmpty()) {
            return observer.call(code, header.build(), new byte[0]);
        }
        CommitOffsetsBody.Builder body = CommitOffsetsBody.builder();
        for (String broker : brokers.split(" ", -1)) {
            body.add(broker, "t", "g", 0, 9);
        }
        return observer.call(code, header.build(), body.build().encode());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RESET_OFFSETS                 | reason=r                                             | broker-c broker-b
            RESTORE_OFFSETS               | undoes=3                                             | broker-c broker-b
            COMMIT_OFFSETS                | byOperator=true                                      | broker-c broker-b
            COMMIT_OFFSETS                | byOperator=true kind=import                          | broker-b
            DELETE_OFFSETS                | consumerGroup=g allBrokers=true                      | ''
            DELETE_OFFSETS                | consumerGroup=g topic=t bname=broker-b               | ''
            DELETE_OFFSETS                | consumerGroup=other allBrokers=true                  | ''
            CLONE_GROUP                   | srcGroup=g destGroup=h allBrokers=true               | ''
            CLONE_GROUP_OFFSET            | srcGroup=g destGroup=h topic=t                       | ''
            DELETE_SUBSCRIPTIONGROUP      | groupName=g cleanOffset=true                         | ''
            DELETE_TOPIC_IN_BROKER        | topic=t                                              | ''
            INVOKE_BROKER_TO_RESET_OFFSET | bname=broker-b topic=t group=g queueId=0 offset=1    | ''
            INVOKE_BROKER_TO_RESET_OFFSET | bname=broker-b topic=t group=g shift=-1              | ''
            """)
    void anOperatorsChangeIsRejectedAsAWholeWhileTheBrokerIsObserving(
            ServedRequest request, String fields, String brokers) throws Exception {
        TableSummary before = served.store.status().table();

        RemotingCommand response = send(request.code(), fields, brokers);

        assertThat(errorOf(response)).isEqualTo(ErrorKind.REFUSED);
        assertThat(response.remark())
                .containsPattern("broker-b (\\(it )?runs with tidemarkMode=observe")
                .contains("mqadmin");
        assertThat(served.store.status().table()).isEqualTo(before);

        succeeded(observer.write());
        succeeded(send(request.code(), fields, brokers));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            COMMIT_OFFSETS         | byOperator=false                                                  | broker-b
            UPDATE_CONSUMER_OFFSET | bname=broker-b topic=t consumerGroup=g queueId=0 commitOffset=9   | ''
            RESET_OFFSETS          | reason=r                                                          | broker-c
            DELETE_OFFSETS         | consumerGroup=g bname=broker-c                                    | ''
            DELETE_TOPIC_IN_BROKER | topic=u                                                           | ''
            CLONE_GROUP            | srcGroup=other destGroup=h allBrokers=true                        | ''
            """)
    void commitsAndChangesOfOtherBrokersAreApplied(ServedRequest request, String fields, String brokers)
            throws Exception {
        long hashBefore = served.store.status().table().hash();

        succeeded(send(request.code(), fields, brokers));

        assertThat(served.store.status().table().hash()).isNotEqualTo(hashBefore);
    }

    @Test
    void aBrokerThatIsForcedToObserveNeedsAnotherRemedy() throws Exception {
        byte[] report = new MemberReports()
                .forcedToObserve(
                        observer.currentClaim().owner(), observer.currentClaim().token())
                .encode();
        succeeded(observer.call(RequestCode.REPORT_MEMBER, ServedStore.parseFields("bname=broker-b"), report));

        assertThat(send(RequestCode.RESET_OFFSETS, "reason=r", "broker-b").remark())
                .contains("broker-b only observes", "tidemarkAllowRelease", "mqadmin")
                .doesNotContain("tidemarkMode");
    }

    @Test
    void aDetachedObserverMayBeGone() throws Exception {
        served.store.clockMillis = () -> System.currentTimeMillis() + 60_000;

        assertThat(send(RequestCode.RESET_OFFSETS, "reason=r", "broker-b").remark())
                .contains("tidemarkMode=observe", "tidemark brokers forget broker-b --delete-positions");
    }

    @Test
    void theRemarkNamesEveryAffectedBrokerAsClientsSeeIt() throws Exception {
        succeeded(new BrokerSession(served, "broker-a").claimed().writeObserving("t@g 0=5"));

        assertThat(send(ServedRequest.DELETE_OFFSETS.code(), "consumerGroup=g allBrokers=true", "")
                        .remark())
                .contains(
                        "broker-a (it runs with tidemarkMode=observe)", "broker-b (it runs with tidemarkMode=observe)");
    }
}
