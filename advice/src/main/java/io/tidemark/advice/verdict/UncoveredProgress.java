package io.tidemark.advice.verdict;

import io.tidemark.advice.verdict.Verdicts.Heard;
import io.tidemark.core.protocol.verdict.MemberReport;
import io.tidemark.core.protocol.verdict.Uncovered;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Combines the exceptions that one broker's members report. They have no influence on the {@link Verdicts verdict}. */
public final class UncoveredProgress {
    private UncoveredProgress() {}

    /** Returns one exception per kind. If several members have a kind, the groups are those of the latest master. */
    public static List<Uncovered> of(List<Heard> reports) {
        Map<String, Uncovered> byKind = new LinkedHashMap<>();
        List<MemberReport> live = reports.stream()
                .filter(Heard::isLive)
                .map(Heard::report)
                .sorted(Comparator.comparingLong(
                                (MemberReport report) -> -report.forecast().token())
                        .thenComparing(MemberReport::address))
                .toList();
        for (MemberReport report : live) {
            for (Uncovered found : report.uncovered()) {
                byKind.merge(found.kind(), withMembers(found, List.of(report.address())), UncoveredProgress::join);
            }
        }
        return List.copyOf(byKind.values());
    }

    private static Uncovered join(Uncovered first, Uncovered next) {
        return withMembers(
                first,
                Stream.concat(first.members().stream(), next.members().stream()).toList());
    }

    private static Uncovered withMembers(Uncovered found, List<String> addresses) {
        return new Uncovered(
                found.kind(),
                found.description(),
                found.remedy(),
                addresses,
                found.groups(),
                found.groupCount(),
                found.repeats());
    }
}
