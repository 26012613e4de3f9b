package io.tidemark.server.handler.broker;

import static io.tidemark.server.remoting.BrokerSession.errorOf;
import static io.tidemark.server.remoting.BrokerSession.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.NoteBrokerRequestHeader;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.raft.TableChange;
import io.tidemark.server.access.Caller;
import io.tidemark.server.remoting.BrokerSession;
import io.tidemark.server.remoting.ServedStore;
import io.tidemark.server.verdict.Takeovers;
import io.tidemark.table.Author;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.Claim;
import io.tidemark.table.StoredNotice;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The broker plug-in's lineages, notices and admin changes. */
class LineageAndNoticeRequestsTest {

    @AutoClose
    ServedStore served;

    BrokerSession master;

    @BeforeEach
    void start() throws Exception {
        served = ServedStore.withDefaults();
        master = new BrokerSession(served, "broker-b").claimed();
    }

    @Test
    void aLineageOutlivesItsClaimUntilAWriteWithoutOneClearsIt() throws Exception {
        String lineage = "\"a\" \\".repeat(204) + "1024";
        succeeded(master.writeLineage(lineage));

        BrokerSession successor = new BrokerSession(served, "broker-b").claimed();
        assertThat(errorOf(master.writeLineage("deposed"))).isEqualTo(ErrorKind.FENCED);
        assertThat(successor.currentClaim().lineage()).isEqualTo(lineage);

        succeeded(successor.write());
        assertThat(successor.describe().extFields().get(FieldName.LINEAGE)).isNull();
    }

    @Test
    void aNoticeNeedsNoTokenAndChangesNothingElse() throws Exception {
        Claim before = served.store.claims().get(0);
        String text = "x".repeat(StoredNotice.TEXT_LENGTH_MAX);

        assertThat(new BrokerSession(served, "broker-b")
                        .note("name-clash", text)
                        .extFields())
                .hasToString("{revision=2}");

        Claim after = served.store.claims().get(0);
        assertThat(after).usingRecursiveComparison().ignoringFields("notice").isEqualTo(before);
        assertThat(after.notice())
                .extracting(StoredNotice::kind, StoredNotice::text)
                .containsExactly("name-clash", text);
        assertThat(served.store.lastAuthor())
                .extracting(Author::reason)
                .isEqualTo("name-clash: " + "x".repeat(241) + "...");
    }

    @Test
    void theEventOfALongNoticeKeepsItsCauseAndItsFacts() throws Exception {

        succeeded(master.note("late-load", "the cause. " + "Remedy ".repeat(40) + "(positions=3 address=m:1)"));

        assertThat(served.store.lastAuthor())
                .extracting(Author::reason)
                .isEqualTo("late-load: the cause (positions=3 address=m:1)");
    }

    @Test
    void anInformationalNoteIsAnEventButKeepsTheNotice() throws Exception {
        succeeded(master.note("failed", "text"));
        List<Claim> before = served.store.claims();

        NoteBrokerRequestHeader note = new NoteBrokerRequestHeader("broker-b", "observed", "saved 7", true);
        succeeded(master.call(RequestCode.NOTE_BROKER, note.toFields(), new byte[0]));

        assertThat(served.store.claims()).isEqualTo(before);
        assertThat(served.store.lastAuthor()).extracting(Author::reason).isEqualTo("observed: saved 7");
    }

    @Test
    void eachEventsReasonNamesItAndALongTakeoverKeepsItsFacts() throws Exception {
        succeeded(master.claim(master.currentClaim().token(), 9, 5));
        assertThat(served.store.lastAuthor())
                .extracting(Author::reason)
                .asString()
                .matches("claim: (.+) is the master \\(master=\\1 epoch=9\\)");

        String facts = " (event=promotion from=m:1 to=s:1 avoided=40 outcome=kept";
        NoteBrokerRequestHeader note =
                new NoteBrokerRequestHeader("broker-b", "takeover", "x".repeat(300) + facts + " delayed=0)", true);
        succeeded(master.call(RequestCode.NOTE_BROKER, note.toFields(), new byte[0]));
        assertThat(served.store.lastAuthor())
                .extracting(Author::reason)
                .asString()
                .startsWith("takeover: x")
                .endsWith("..." + facts + ")");
        assertThat(served.listener.brokerMembers().takeovers())
                .containsEntry("broker-b", new Takeovers(Map.of("kept", 1L), 40, 0));

        succeeded(master.call(RequestCode.FORGET_BROKER, ExtFields.of(FieldName.BROKER_NAME, "broker-b"), new byte[0]));
        assertThat(served.store.lastAuthor())
                .extracting(Author::reason)
                .isEqualTo("forget: an operator removed the claim");
    }

    private static String base64(String row) {
        return Base64.getEncoder().encodeToString(BrokerSession.rows(row));
    }

    @Test
    void anAdminsChangeHasTheToolsAddressAndHoldsNothing() throws Exception {
        succeeded(master.writeAdminChange("reset", base64("t@g 0=5"), "t@g 0=90"));

        assertThat(master.listed()).containsExactly("t@g 0=90");
        assertThat(served.store.lastAuthor())
                .isEqualTo(new Author(ChangeKind.RESET, Caller.ANONYMOUS, "192.0.2.7", "at the broker", 42, 0));
    }

    @Test
    void anInvalidFieldOfAnAdminsChangeIsNamed() throws Exception {
        assertThat(master.writeAdminChange("undo", base64("t@g 0=5"), "t@g 0=9").remark())
                .contains("kind", "reset, clone or delete");
        assertThat(master.writeAdminChange("reset", "?", "t@g 0=9").remark()).contains("previous", "Base64");
        assertThat(master.writeAdminChange("reset", "AQU=", "t@g 0=9").remark()).contains("previous", "Base64");
        assertThat(master.listed()).isEmpty();
    }

    @Test
    void aBrokerIsObservingUntilAWriteWithoutTheFieldOrAForget() throws Exception {
        succeeded(master.writeObserving());

        BrokerSession successor = new BrokerSession(served, "broker-b").claimed();
        assertThat(errorOf(master.write())).isEqualTo(ErrorKind.FENCED);
        assertThat(successor.currentClaim().observing()).isTrue();
        assertThat(listedBrokers()).contains("\"observing\":true");

        succeeded(successor.write());
        assertThat(successor.currentClaim().observing()).isFalse();
        assertThat(listedBrokers()).doesNotContain("observing");

        succeeded(successor.writeObserving());
        served.store.changeAndWait(TableChange.forget("broker-b"));
        assertThat(successor.claimed().currentClaim().observing()).isFalse();
    }

    private String listedBrokers() throws Exception {
        return new String(
                succeeded(master.call(RequestCode.LIST_BROKERS, ExtFields.EMPTY, new byte[0]))
                        .body(),
                StandardCharsets.UTF_8);
    }

    @Test
    void aNoticeCreatesNoClaim() throws Exception {

        succeeded(new BrokerSession(served, "other").note("failed", "text"));

        assertThat(served.store.claims())
                .singleElement()
                .extracting(Claim::notice)
                .isNull();
    }

    @Test
    void anInvalidFieldIsNamed() throws Exception {

        for (String lineage : List.of("x".repeat(1_025), "a\nb", "\u00e9")) {
            assertThat(master.writeLineage(lineage).remark()).contains("lineage=", "1 to 1024 printable");
        }
        for (String kind : List.of("x".repeat(33), "Failed", "a b")) {
            assertThat(master.note(kind, "text").remark()).contains("kind=", "1 to 32 characters");
        }
        for (String text : List.of("x".repeat(1_001), "a\tb")) {
            assertThat(master.note("failed", text).remark()).contains("text=", "1 to 1000 printable");
        }
    }
}
