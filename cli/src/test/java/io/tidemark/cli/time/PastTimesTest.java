package io.tidemark.cli.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.core.text.Words;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.TypeConversionException;

class PastTimesTest {

    private final PastTimes times =
            new PastTimes(Clock.fixed(Instant.parse("2026-12-01T15:00:00Z"), ZoneId.of("Europe/Berlin")));

    @ParameterizedTest
    @CsvSource({
        "2026-12-01T14:00:00Z, 2026-12-01T14:00:00Z",
        "2026-12-01t14:00z, 2026-12-01T14:00:00Z",
        "2026-12-01 14:00:00 UTC, 2026-12-01T14:00:00Z",
        "2026-12-01T14:00:00.250+08:00, 2026-12-01T06:00:00.250Z",
        "2026-12-01T14:00:00.000+0800, 2026-12-01T06:00:00Z",
        "2026-12-01T09:00:00.000-05, 2026-12-01T14:00:00Z",
        "2026-12-01T14:00:00.000, 2026-12-01T13:00:00Z",
        "'2026-12-01 14:00:00,123', 2026-12-01T13:00:00.123Z",
        "2026-12-01#14:00:00:500, 2026-12-01T13:00:00.500Z",
        "1796133600123, 2026-12-01T14:00:00.123Z",
        "20261201140000, 2026-12-01T13:00:00Z",
        "20261201140000250, 2026-12-01T13:00:00.250Z",
        "2026/12/01 14:00, 2026-12-01T13:00:00Z",
        "2026/3/1, 2026-02-28T23:00:00Z",
        "2026-12-01, 2026-11-30T23:00:00Z",
        "9:30, 2026-12-01T08:30:00Z",
        "14:00Z, 2026-12-01T14:00:00Z",
        "90m ago, 2026-12-01T13:30:00Z",
        "1h30m, 2026-12-01T13:30:00Z",
        "2 Days ago, 2026-11-29T15:00:00Z",
        "PT90M, 2026-12-01T13:30:00Z",
        "now, 2026-12-01T15:00:00Z"
    })
    void parsesIsoLocalAndRelativeTimes(String typed, Instant expected) {
        assertThat(times.convert(typed)).isEqualTo(expected);
    }

    @Test
    void aLocalTimeThatOccursTwiceIsTheEarlierOne() {
        assertThat(times.convert("2026-10-25 02:30")).isEqualTo("2026-10-25T00:30:00Z");
    }

    @ParameterizedTest
    @CsvSource({
        "'', expected a time",
        "ago, expected a time",
        "90, expected a time",
        "1.5h, expected a time",
        "-PT1H, expected a time",
        "3 months ago, expected a time",
        "999999999w, expected a time",
        "01/12/2026, expected a time",
        "2026-02-30, not a valid time",
        "20261301140000, not a valid time",
        "1796133600, milliseconds since 1970",
        "20261201, 20261201140000",
        "25:00, not a valid time",
        "2026-03-29 02:30, the clocks in Europe/Berlin skipped it",
        "16:30, 'is 2026-12-01T15:30:00Z, which is in the future'",
        "1969-12-01, before 1970"
    })
    void rejectsOtherTextWithTheCause(String typed, String cause) {
        assertThatThrownBy(() -> times.convert(typed))
                .isInstanceOf(TypeConversionException.class)
                .hasMessageContaining(cause);
    }

    @ParameterizedTest
    @CsvSource({"PT0.9S, 0s", "PT45S, 45s", "PT12M5S, 12m5s", "PT2H0M9S, 2h", "P3DT4H5M, 3d4h"})
    void formatsADurationWithItsTwoLargestUnits(Duration duration, String expected) {
        assertThat(Words.duration(duration)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"48211, true", "r1700000000000, true", "1700000000000, false", "20231114221320, false"})
    void aNumberIsARevisionUnlessItHasTheLengthOfATime(String typed, boolean isRevision) {
        assertThat(new PastPoint.Converter().convert(typed))
                .isInstanceOf(isRevision ? PastPoint.Revision.class : PastPoint.Time.class);
    }
}
