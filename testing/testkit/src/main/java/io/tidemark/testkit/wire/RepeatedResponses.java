package io.tidemark.testkit.wire;

import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.ResponseCode;
import java.util.Comparator;
import java.util.List;

/**
 * Combines the responses to all copies of one request into the response that describes them as one request.
 *
 * <p>If any outcome is unknown, so is the whole. Otherwise the request first took effect at the least revision, and later
 * copies changed nothing. If all copies were rejected, nothing was done.
 */
final class RepeatedResponses {

    private RepeatedResponses() {}

    static Frame choose(List<Frame> responses) {
        return responses.stream()
                .min(Comparator.comparingInt(RepeatedResponses::rank).thenComparingLong(RepeatedResponses::revision))
                .orElseThrow();
    }

    private static int rank(Frame response) {
        if (response.command().code() == ResponseCode.OUTCOME_UNKNOWN) {
            return 0;
        }
        return revision(response) == AnswerHeader.NO_REVISION ? 2 : 1;
    }

    private static long revision(Frame response) {
        return AnswerHeader.from(response.command().extFields()).revision();
    }
}
