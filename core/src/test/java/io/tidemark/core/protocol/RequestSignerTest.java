package io.tidemark.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** That RocketMQ's own hook signs likewise is shown where the real client is at hand. */
class RequestSignerTest {

    private static final byte[] BODY = {1, 2, 3};

    private final RequestSigner signer = new RequestSigner("a secret of some length");
    private final RemotingCommand signed = signer.sign(
            RemotingCommand.request(
                    RequestCode.UPDATE_CONSUMER_OFFSET,
                    1,
                    ExtFields.builder()
                            .add("topic", "orders")
                            .add("consumerGroup", "billing")
                            .build(),
                    BODY),
            "billing");

    @Test
    void signingKeepsTheRequestAndAddsTheAccessKey() {
        assertThat(signer.hasSigned(signed)).isTrue();
        assertThat(signed.extFields().get("AccessKey")).isEqualTo("billing");
        assertThat(signed.extFields().get("topic")).isEqualTo("orders");
        assertThat(signed.body()).isEqualTo(BODY);
    }

    @Test
    void signatureIsIndependentOfFieldOrder() {
        ExtFields.Builder turned = ExtFields.builder();
        for (int i = signed.extFields().size() - 1; i >= 0; i--) {
            turned.add(signed.extFields().name(i), signed.extFields().value(i));
        }
        assertThat(signer.hasSigned(signed.withExtFields(turned.build()))).isTrue();
    }

    @Test
    void tamperedRequestOrWrongSecretIsRejected() {
        assertThat(new RequestSigner("another secret").hasSigned(signed)).isFalse();
        assertThat(signer.hasSigned(signed.withExtFields(ExtFields.EMPTY))).isFalse();
        assertThat(signer.hasSigned(signed.withExtFields(signed.extFields().with("Signature", "?"))))
                .isFalse();
        assertThat(signer.hasSigned(
                        RemotingCommand.request(signed.code(), signed.opaque(), signed.extFields(), new byte[] {1, 2})))
                .isFalse();
    }

    /** A handler reads the last of equal names, so that one has to be the signed one. */
    @Test
    void duplicateFieldInvalidatesTheSignature() {
        assertThat(signer.hasSigned(signed.withExtFields(signed.extFields().with("topic", "payroll"))))
                .isFalse();
        assertThat(signer.hasSigned(signed.withExtFields(signed.extFields().with("topic", "orders"))))
                .isTrue();
    }
}
