package io.tidemark.broker.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** SelfTestTest and TlsConnectionTest diagnose real failures. */
class DiagnosisTest {
    @ParameterizedTest
    @CsvSource({"account, UNSIGNED", "signature, WRONG_SECRET", "permission, NOT_PERMITTED", "'', OTHER"})
    void aDenialIsDiagnosedByItsField(String lacks, Diagnosis expected) {
        assertThat(Diagnosis.of(new RejectedException("NO_PERMISSION", "lacks the permission", 0, lacks)))
                .isEqualTo(expected);
    }

    @Test
    void theWordsOfTheJdkDoNotMatter() {
        assertThat(Diagnosis.of(new ConnectException("timed out, is unreachable")))
                .isEqualTo(Diagnosis.REFUSED);
    }
}
