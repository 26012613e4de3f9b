package io.tidemark.server.remoting;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.testkit.wire.RawClient;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;

/** Gives each test an empty store behind a listener without accounts, and one connection to it. */
public abstract class RequestFixture {

    @AutoClose
    protected ServedStore served;

    protected RawClient client;

    @BeforeEach
    protected final void serve() throws Exception {
        served = ServedStore.withDefaults();
        client = served.connect();
    }

    protected final RemotingCommand call(int code, ExtFields fields) throws Exception {
        return client.call(served.request(code, fields));
    }

    protected final RemotingCommand call(int code, ExtFields fields, byte[] body) throws Exception {
        return client.call(served.request(code, fields, body));
    }

    protected final RemotingCommand ask(int code, String... namesAndValues) throws Exception {
        ExtFields.Builder fields = ExtFields.builder();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            fields.add(namesAndValues[i], namesAndValues[i + 1]);
        }
        return call(code, fields.build());
    }

    protected final void commit(CommitOffsetsBody.Builder batch) throws Exception {
        assertThat(client.call(served.commitBatch(batch)).code()).isZero();
    }
}
