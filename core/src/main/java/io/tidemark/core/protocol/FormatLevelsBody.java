package io.tidemark.core.protocol;

import java.util.List;
import java.util.Objects;

/**
 * The body of a response to {@link RequestCode#FORMAT_LEVELS}, a JSON object. A reader skips unknown members.
 *
 * @param formatLevel the cluster's format level, as far as the responding node has applied the log
 * @param members the voters and learners
 */
public record FormatLevelsBody(int formatLevel, List<Member> members) {

    public FormatLevelsBody {
        members = List.copyOf(members);
    }

    /**
     * A member and what its build supports.
     *
     * @param formatLevelMax the highest level that the member supports, or 0 if it has not responded recently
     */
    public record Member(String name, boolean voter, int formatLevelMax) {

        public Member {
            Objects.requireNonNull(name, "name");
        }
    }

    public byte[] encode() {
        return JsonBody.encode(this);
    }

    /**
     * Decodes a body.
     *
     * @throws InvalidFieldException if the bytes are not such a body
     */
    public static FormatLevelsBody decode(byte[] bytes) {
        return JsonBody.decode(bytes, FormatLevelsBody.class, "not a list of format levels");
    }
}
