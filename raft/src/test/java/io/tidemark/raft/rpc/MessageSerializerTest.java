package io.tidemark.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.remoting.exception.CodecException;
import com.alipay.remoting.rpc.exception.RpcServerException;
import com.caucho.hessian.io.Hessian2Output;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageSerializerTest {

    private final MessageSerializer messages = new MessageSerializer();

    MessageSerializerTest() {
        messages.allow(HelloRequest.class);
        messages.allow(Message.class);
    }

    @Test
    void carriesTidemarksMessages() throws CodecException {
        Message received =
                read(messages.serialize(new Message(7, Long.MIN_VALUE, true, "größer", new byte[] {1, 2, 3})));

        assertThat(received.number).isEqualTo(7);
        assertThat(received.large).isEqualTo(Long.MIN_VALUE);
        assertThat(received.yes).isTrue();
        assertThat(received.text).isEqualTo("größer");
        assertThat(received.bytes).containsExactly(1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 15, 16, 1_023, 1_024, 4_096, 32_768, 32_769, 65_536, 300_001})
    void carriesBytesOfAnyLengthAndRejectsThemIfTheyAreCut(int length) throws CodecException {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        byte[] encoded = messages.serialize(new Message(7, 8, true, "x", bytes));

        assertThat(read(encoded).bytes).isEqualTo(bytes);
        assertThatThrownBy(() -> read(Arrays.copyOf(encoded, encoded.length - 1)))
                .isInstanceOf(CodecException.class);
    }

    @Test
    void doesNotWriteAnotherClass() {
        for (Object rogue : List.of(new PeerStateRequest("group"), new ArrayList<>(List.of("x")))) {
            assertThatThrownBy(() -> messages.serialize(rogue))
                    .isInstanceOf(CodecException.class)
                    .hasMessageContaining("not on the allow-list");
        }
    }

    @Test
    void doesNotReadAnotherClass() throws CodecException {
        byte[] bytes = messages.serialize(new Message());
        for (String name : List.of(PeerStateRequest.class.getName(), "java.util.HashMap", "no.such.Name", "")) {
            assertThatThrownBy(() -> messages.<Object>deserialize(bytes, name))
                    .isInstanceOf(CodecException.class)
                    .hasMessageContaining("not on the allow-list: class=" + name);
        }
        assertThatThrownBy(() -> messages.<Object>deserialize(bytes, null)).isInstanceOf(CodecException.class);
    }

    @Test
    void rejectsAPeersException() throws CodecException {
        byte[] exception = messages.serialize(new RpcServerException("of ours"));

        assertThat(exception).isEmpty();
        assertThatThrownBy(() -> messages.<Object>deserialize(exception, RpcServerException.class.getName()))
                .isInstanceOf(CodecException.class);
    }

    /** A member of another version, while they are upgraded one after the other. */
    @Test
    void stopsAtAnUnknownFieldAndDefaultsMissingFields() throws Exception {
        Message received = read(bytes("number", 7, "newer", List.of("a", 1), "large", 8L));

        assertThat(received.number).isEqualTo(7);
        assertThat(received.large).isZero();
        assertThat(received.text).isEmpty();
    }

    @Test
    void rejectsNull() throws Exception {
        byte[] noText = bytes("text", null);
        byte[] noBytes = bytes("bytes", null);

        assertThatThrownBy(() -> read(noText)).isInstanceOf(CodecException.class);
        assertThatThrownBy(() -> read(noBytes)).isInstanceOf(CodecException.class);
    }

    /** An array that is made as long as the bytes say would end the node: it has no such memory. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "05 6279746573 56 6c 7fffffff", // "bytes", as a list of 2^31-1
                "04 74657874 4f 90 49 7fffffff", // "text", as an object of 2^31-1 fields
                "4f 90 49 7fffffff", // such an object in place of a message
            })
    void rejectsObjectsAndLists(String hex) {
        assertThatThrownBy(() -> read(HexFormat.of().parseHex(hex.replace(" ", ""))))
                .isInstanceOf(CodecException.class);
    }

    @Test
    void rejectsGarbage() {
        for (int first = 0; first < 256; first++) {
            byte[] bytes = {(byte) first, 0x7f, 0x10, 0x43, 0x05};
            assertThatThrownBy(() -> read(bytes)).as("first=%d", first).isInstanceOf(CodecException.class);
        }
    }

    private Message read(byte[] bytes) throws CodecException {
        return messages.deserialize(bytes, Message.class.getName());
    }

    private static byte[] bytes(@Nullable Object... namesAndValues) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Hessian2Output output = new Hessian2Output(bytes);
        for (Object each : namesAndValues) {
            output.writeObject(each);
        }
        output.close();
        return bytes.toByteArray();
    }

    /** As ours are. */
    static final class Message {

        int number;
        long large;
        boolean yes;
        String text = "";
        byte[] bytes = {};

        Message() {}

        Message(int number, long large, boolean yes, String text, byte[] bytes) {
            this.number = number;
            this.large = large;
            this.yes = yes;
            this.text = text;
            this.bytes = bytes;
        }
    }
}
