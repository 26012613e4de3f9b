package io.tidemark.testkit.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.ResponseCode;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepeatedResponsesTest {

    private static final RemotingCommand REQUEST =
            RemotingCommand.request(RequestCode.UPDATE_CONSUMER_OFFSET, 7, ExtFields.EMPTY);

    @Test
    void choosesTheCopyWithTheLowestRevision() {
        Frame first = committed(11);
        assertThat(RepeatedResponses.choose(List.of(committed(12), first, committed(14))))
                .isSameAs(first);
    }

    @Test
    void appliedCopyWinsOverARejectedOne() {
        Frame carriedOut = committed(12);
        assertThat(RepeatedResponses.choose(List.of(rejected(), carriedOut))).isSameAs(carriedOut);
    }

    @Test
    void oneUnknownCopyMakesTheOutcomeUnknown() {
        Frame unknown = response(ResponseCode.OUTCOME_UNKNOWN, AnswerHeader.error(ErrorKind.OUTCOME_UNKNOWN));
        assertThat(RepeatedResponses.choose(List.of(rejected(), committed(12), unknown)))
                .isSameAs(unknown);
    }

    @Test
    void outcomeIsARejectionIfAllCopiesAreRejected() {
        Frame rejected = rejected();
        assertThat(RepeatedResponses.choose(List.of(rejected, rejected()))).isSameAs(rejected);
    }

    private static Frame committed(long revision) {
        return response(ResponseCode.SUCCESS, AnswerHeader.success(revision));
    }

    private static Frame rejected() {
        return response(ResponseCode.SERVICE_NOT_AVAILABLE, AnswerHeader.error(ErrorKind.UNAVAILABLE));
    }

    private static Frame response(int code, AnswerHeader header) {
        return Frame.of(RemotingCommand.response(REQUEST, code, null, header.toFields()));
    }
}
