package io.tidemark.failover.wire;

import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.ResponseCode;
import java.util.Comparator;
import java.util.List;

/**
 * The answers to all copies of one request, and which of them says of all copies what is true of one request.
 *
 * <p>When one outcome is unknown, nobody knows the whole. Otherwise the request was carried out for the first time at
 * the least revision, and each copy after that changed nothing; and if all were refused, nothing was done.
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
