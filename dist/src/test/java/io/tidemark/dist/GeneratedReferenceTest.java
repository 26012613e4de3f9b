package io.tidemark.dist;

import static java.util.stream.Collectors.toMap;

import io.tidemark.broker.replica.Gap;
import io.tidemark.broker.sync.forecast.Risk;
import io.tidemark.broker.sync.report.Notice;
import io.tidemark.broker.wire.Diagnosis;
import io.tidemark.broker.wire.Texts;
import io.tidemark.testkit.ReferencePage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * Generates the explanations of codes and settings. They come from the sentences that the product prints, or else from the comments of its
 * constants. {@link CodeIndexTest} covers the codes that are only string literals.
 */
class GeneratedReferenceTest {

    @Test
    void codesAreCurrent() throws IOException {
        ReferencePage page = new ReferencePage("docs/reference/codes.md");
        page.setRows("## Causes of a verdict", printed(Risk.values(), risk -> List.of(risk.cause, risk.remedy)));
        page.setRows("## Exceptions to a verdict", printed(Gap.values(), gap -> List.of(gap.description, gap.remedy)));
        page.setRows("## Notices", printed(Notice.values(), notice -> List.of(notice.text.split("\\. ", 2))));
        page.setRows(
                "## Connection failures",
                Arrays.stream(Diagnosis.values())
                        .collect(toMap(failure -> failure.cause, failure -> List.of(markdown(failure.remedy)))));
        page.setRows("## Broker states", brokerStates().rows(name -> name.replace('_', ' ')));
        page.setRows("## States of skipped messages", new Constants("advice", "Skip").byName());
        page.setRows("## Plug-in states", new Constants("broker", "sync/report/Status").byName());
        page.setRows("## Group statuses", groupStatuses().byName());
        page.setRows("## Causes of lag", new Constants("core", "protocol/lag/LagCause").byToken());
        page.setRows("## Reset states", new Constants("core", "protocol/lag/ResetState").byToken());
        page.setRows("## Reset observations", new Constants("core", "protocol/lag/ResetObservation").byToken());
        page.setRows("## Node roles", roles().byName());
        page.setRows("## Node warnings", new Constants("core", "protocol/WarningCode").byToken());
        page.setRows("## History states", new Constants("history", "HistoryStatus").byName());
        page.setRows("## Request errors", new Constants("core", "protocol/ErrorKind").byName());
        page.setRows("## Exit codes of a node", new Constants("server", "NodeExitCode").byValue());
        page.setRows("## Exit codes of a command", new Constants("cli", "exit/ExitCode").byValue());
        page.requireCurrent();
    }

    @Test
    void pluginSettingsAreCurrent() throws IOException {
        ReferencePage page = new ReferencePage("docs/reference/broker-settings.md");
        page.setRows(
                "# Broker plug-in settings",
                new Constants("broker", "settings/PluginSetting")
                        .byValue().entrySet().stream()
                                .collect(toMap(
                                        setting -> "tidemark" + capitalized(setting.getKey()),
                                        setting -> setting.getValue().stream()
                                                .map(cell -> cell.replaceFirst("^Default: (.*)\\.$", "$1"))
                                                .toList())));
        page.requireCurrent();
    }

    @Test
    void legendsOfTheWebPageAreCurrent() throws IOException {
        List<String> lines = new ArrayList<>();
        for (Constants constants : List.of(groupStatuses(), brokerStates(), roles())) {
            constants.summaries().forEach((name, summary) -> lines.add("    " + name + ": \"" + summary + "\","));
        }
        lines.add("};");

        ReferencePage module = new ReferencePage("server/src/main/resources/io/tidemark/server/http/page/meanings.js");
        module.setRest("export const MEANINGS = {", lines);
        module.requireCurrent();
    }

    private static Constants groupStatuses() throws IOException {
        return new Constants("core", "protocol/lag/GroupStatus");
    }

    private static Constants brokerStates() throws IOException {
        return new Constants("advice", "BrokerState");
    }

    private static Constants roles() throws IOException {
        return new Constants("raft", "StoreStatus");
    }

    private static <T extends Enum<T>> Map<String, List<String>> printed(T[] codes, Function<T, List<String>> texts) {
        return Arrays.stream(codes)
                .collect(toMap(
                        Texts::label,
                        code -> texts.apply(code).stream()
                                .map(GeneratedReferenceTest::markdown)
                                .toList()));
    }

    /** Makes a sentence of a message, with its commands, settings and file names as code. */
    private static String markdown(String message) {
        String text = message.replaceAll("'(tidemark [^']+)'", "`$1`")
                .replaceAll("(?<=: )tidemark .*", "`$0`")
                .replaceAll(
                        "\\b(?:[a-z]+[A-Z]\\w*|broker(?=\\.log)|tidemark(?=\\.started))(?:[.=]\\w+|\\(\\w*\\))*",
                        "`$0`");
        return capitalized(text.endsWith(".") ? text : text + ".");
    }

    private static String capitalized(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }
}
