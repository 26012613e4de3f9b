package io.tidemark.server.http;

import static io.tidemark.core.protocol.lag.GroupStatus.OK;
import static io.tidemark.core.protocol.lag.GroupStatus.STALLED;
import static io.tidemark.core.protocol.lag.GroupStatus.STOPPED;
import static io.tidemark.server.http.PageResponses.description;
import static io.tidemark.server.http.PageResponses.group;
import static io.tidemark.server.http.PageResponses.listing;
import static io.tidemark.server.http.PageResponses.position;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Groups that need attention: how the list and the group's view show them, and the next steps. */
@Tag("slow")
class PageNextStepsTest extends PageInBrowser {

    @Test
    void stalledGroupNamesItsConsumerAndGivesCommandsForTheStuckQueue() throws Exception {
        ObjectNode stuck = position("", 2, STALLED)
                .put("client", "it's\u202e$(id)")
                .put("clientAddress", "10.0.0.5:41000")
                .put("skipRepeats", 9)
                .put("queueStart", 5_000)
                .put("lag", 911);
        serve(group("a|b", STALLED).put("consumers", 2), stuck, position("", 0, OK));

        show("#group=a%7Cb");

        browser.awaitText("#steps", "queryMsgByOffset");
        assertThat(browser.text("#group-facts")).contains("2 consumers online").doesNotContain("Last commit");
        assertThat(browser.text("#positions tbody tr")).contains("it's\\u202e$(id)", "10.0.0.5:41000");
        assertThat(browser.text("#steps p")).contains("consumer it's\\u202e$(id) at 10.0.0.5:41000");
        assertThat(browser.text("#steps")).contains("repeats the 9 messages after it");
        assertThat(commands())
                .containsExactly(
                        "sh bin/mqadmin consumerStatus -g 'a|b'"
                                + " -i 'it'\\''s'$'\\xe2\\x80\\xae''$(id)' -s -n \"${NAMESRV_ADDR:?}\"",
                        "sh bin/mqadmin queryMsgByOffset -b broker-a -t orders -i 2 -o 5000 -n \"${NAMESRV_ADDR:?}\"",
                        "tidemark offsets reset --group 'a|b' --topic orders --broker broker-a --queue 2 --to-offset 5001");
    }

    @ParameterizedTest
    @CsvSource({
        "reset-waiting, is waiting",
        "held, is waiting",
        "mixed-subscriptions, same subscriptions",
        "mixed-filters, different filters",
        "group-missing, does not exist on broker-a",
        "paused, is paused",
        "stale-lock, The lock of",
        "novel, reports novel"
    })
    void stallWithAKnownCauseOffersNoSkip(String cause, String advice) throws Exception {
        ObjectNode stuck = position("", 2, STALLED);
        serve(group("g", STALLED), cause.equals("held") ? stuck.put("held", true) : stuck.put("cause", cause));

        show("#group=g");

        browser.awaitText("#steps", advice);
        // A reset can wait for a consumer that hangs, so it comes with the commands that show why.
        assertThat(commands())
                .allMatch(command ->
                        cause.equals("held") && command.matches("sh bin/mqadmin (consumerStatus|queryMsgByOffset) .*"));
    }

    @Test
    void aFollowedResetIsANoteAndNoStep() throws Exception {
        ObjectNode position = position("", 2, OK);
        position.putObject("reset").put("state", "followed");
        serve(group("g", OK), position);

        show("#group=g");

        browser.awaitText("#group-details", "reset followed");
        assertThat(browser.evaluate("return document.getElementById('steps').hidden")
                        .asBoolean())
                .isTrue();
    }

    @Test
    void droppedTopicsAndRemovedQueuesAreNamed() throws Exception {
        ObjectNode group = group("g", OK).put("stranded", 20);
        group.putObject("causes").putArray("unsubscribed").add("old");
        serve(group, position("", 7, OK).put("cause", "removed-queue").put("stranded", 20));

        show("#group=g");

        browser.awaitText("#verdict-groups", "1 group with messages in removed queues");
        browser.awaitText("#steps", "removed queues (orders");
        assertThat(browser.text("#positions tbody")).contains("Removed queues", "20 stranded");
        assertThat(commands()).containsExactly("tidemark offsets delete --group g --topic old --all-brokers");
    }

    @Test
    void stoppedGroupListsQueuesWithoutAnOffsetAndItsNameIsNoOption() throws Exception {
        ObjectNode description = description(
                group("-x", STOPPED),
                List.of(position("", 0, OK), position("", 1, STOPPED).put("offset", -1)));
        page.respond(Map.of("/api/v1/lag/", description));

        show("#group=-x");

        browser.awaitText("#steps", "Start the consumers of orders");
        assertThat(commands()).containsExactly("tidemark offsets delete --group=-x --topic orders --all-brokers");
        assertThat(browser.text("#positions tbody tr")).startsWith("orders\t1\tStopped\t1,200\t45 s\tnone");
    }

    @Test
    void groupOfASilentBrokerIsUnknownWithItsLastStatus() throws Exception {
        ObjectNode billing = group("billing", STALLED).put("unknownMillis", 120_000);
        ObjectNode audit = group("audit", OK).put("unknownMillis", 0);
        ObjectNode mail = group("mail", OK).put("unknownMillis", 0).put("noLastStatus", true);
        serve(billing, position("broker-b", 0, STALLED).put("unknownMillis", 120_000));
        ObjectNode listing = listing(billing, audit, mail).put("unknown", 3);
        listing.putObject("statuses").put("STALLED", 1);
        page.respond(Map.of("/api/v1/lag", listing));

        show("#view=groups");

        browser.awaitText("#verdict-groups", "3 groups with unknown status");
        browser.awaitText("#groups tbody", "billing\tUnknown was stalled\t");
        assertThat(browser.text("#groups tbody")).contains("audit\tUnknown was OK\t", "mail\tUnknown\t");
        assertThat(browser.text("#groups .choices")).startsWith("All\nUnknown 3\nStalled 1");
        assertNothingIsGreen("#groups");
        assertThat(browser.text("#headline"))
                .as("no last status as a fact")
                .isEqualTo("Consumer groups need attention");

        click("[data-group=billing] a");

        browser.awaitText("#steps", "Broker broker-b has not reported for 2m");
        assertThat(browser.text("#group-status")).startsWith("Unknown").endsWith("the group was stalled.");
        assertThat(browser.text("#positions tbody")).contains("Unknown was stalled");
        assertThat(commands())
                .containsExactly("tidemark brokers check", "tidemark brokers forget broker-b --delete-positions");
    }

    @Test
    void groupWithNewDeadLettersDoesNotLookHealthy() throws Exception {
        serve(
                group("mail", OK)
                        .put("deadLetters", 1_296)
                        .put("deadLettersPerMinute", 60)
                        .put("needsAttention", true),
                position("", 0, OK));

        show("#view=groups");

        browser.awaitText("#verdict-groups", "1 group with dead letters");
        browser.awaitText("#groups tbody", "mail\tDead letters\t");
        assertThat(browser.text("#groups [data-title='Dead letters']").lines()).containsExactly("1,296", "60 per min");
        assertNothingIsGreen("#groups tbody");

        click("#verdict-groups a");

        browser.awaitText("#steps", "60 messages per minute");
        assertThat(browser.text("#group-status")).startsWith("Dead letters");
        assertThat(browser.text("#group-facts")).contains("1,296 dead letters in total");
    }

    @Test
    void messagesThatExpiredUnreadAreShown() throws Exception {
        serve(
                group("audit", OK).put("expired", 300).put("needsAttention", true),
                position("", 0, OK).put("expired", 300));

        show("#view=groups");

        browser.awaitText("#verdict-groups", "1 group with expired messages");
        browser.awaitText("#groups tbody", "300 expired");
        assertNothingIsGreen("#groups tbody");

        click("#verdict-groups a");

        browser.awaitText("#steps", "deleted 300 messages");
        assertThat(browser.text("#positions tbody")).contains("Expired unread", "300 expired");
    }

    @Test
    void healthyGroupWithOldDeadLettersHasNoNextSteps() throws Exception {
        serve(group("audit", OK).put("deadLetters", 7).put("deadLettersPerMinute", 0), position("", 0, OK));

        show("#group=audit");

        browser.awaitText("#headline", "offsets can be saved");
        browser.awaitText("#group-facts", "7 dead letters in total");
        assertThat(browser.text("#group")).doesNotContain("Next steps", "Consumer\n");
    }

    @Test
    void lostResetNeedsAttention() throws Exception {
        ObjectNode group = group("g", OK).put("needsAttention", true);
        group.putObject("causes").putArray("reset-lost").add("orders");
        serve(group, position("", 0, OK));

        show("");

        browser.awaitText("#verdict-groups", "1 group with a lost reset");
        browser.awaitText("#overview .figures", "Groups that need attention\n1 of 1");
        assertNothingIsGreen("#overview-groups");
    }

    @Test
    void groupShowsItsRatesAndWhetherItCatchesUp() throws Exception {
        ObjectNode group = group("g", OK).put("inPerSecond", 20).put("outPerSecond", 25.5);
        serve(group.deepCopy().put("catchUpMillis", 240_000), position("", 0, OK));

        show("#group=g");

        browser.awaitText("#group .figures", "4 min at these rates");
        assertThat(browser.text("#group .figures")).contains("produced\n20 per second", "consumed\n25.5 per second");

        serve(group.put("outPerSecond", 20), position("", 0, OK));
        browser.awaitText("#group .figures", "Keeps up");

        serve(group.put("outPerSecond", 0).put("status", "STALLED"), position("", 0, STALLED));
        browser.awaitText("#group .figures", "catch up\n–");
    }

    private void serve(ObjectNode group, ObjectNode... positions) throws Exception {

        page.respond(Map.of(
                "/api/v1/lag", listing(group),
                "/api/v1/lag/", description(group, List.of(positions))));
    }

    private static List<String> commands() throws Exception {
        return browser.evaluate(
                        "return [...document.querySelectorAll('#steps li code')].map((code) => code.textContent)")
                .valueStream()
                .map(command -> command.asText())
                .toList();
    }

    private void assertNothingIsGreen(String selector) throws Exception {
        assertThat(attribute("#verdict", "data-level")).isEqualTo("warning");
        assertThat(browser.evaluate("return document.querySelector(arguments[0]).innerHTML", selector)
                        .asText())
                .doesNotContain("data-sign=\"well\"");
    }
}
