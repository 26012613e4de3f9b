package io.tidemark.broker.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterChoiceTest {
    /** A survey has a word per server: its cluster, in lower case without a leader, with * for an own claim; - if down. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a majority, A A A F, A",
        "a majority outweighs a claim, A A A F*, A",
        "a cluster without a leader still counts, a a a F, A",
        "a stale list, - - - A, A",
        "a tie, A F, ''",
        "a tie with an own claim, F A*, A",
        "a tie with two own claims, F* A*, ''",
        "a tie after the choice, A - > A F, A",
        "no response, A A > - -, A",
        "an outage, A A A F > - - - F* > - - - F*, A",
        "an outage with a foreign node that was down, A A A - > - - - F, A",
        "an outage after a tie, A* F > - F, A",
        "a wrong first choice, - - - F > A A A F*, A",
        "a restore, A A A F > - - - F > B B B F, B",
        "a rebuild on one node, A A A F > B - - F, B",
        "a rebuild after a tie, A* F > B F, B",
        "a recovery that has no leader at first, A A A > b - - > B - -, B",
        "a recovery beside old nodes, A A A A A > B a a - - > B a a - -, B",
        "a recovery beside the last old node, A A A > B a - > B a - > B - -, B",
        "a restore on listed spare hosts, A A A - - - > - - - B* B* B*, B",
        "an address that another cluster took, A A A > F A A > F - -, A"
    })
    void chooses(String description, String surveys, String expected) {
        ClusterChoice choice = ClusterChoice.NONE;
        for (String survey : surveys.split(" > ", -1)) {
            choice = choice.next(votes(survey));
        }
        assertThat(choice.clusterId).as(description).isEqualTo(expected);
    }

    @Test
    void aNodeWithSeveralNamesCountsOnce() {
        List<Vote> votes = votes("A A F");
        votes.add(new Vote("alias", votes.get(2).node, true));

        assertThat(ClusterChoice.NONE.next(votes).clusterId).isEqualTo("A");
    }

    @Test
    void serversThatAreNoLongerListedDoNotCount() {
        String text = ClusterChoice.NONE.next(votes("B A A")).text();

        assertThat(ClusterChoice.parse(text, List.of("s0")).next(votes("B")).clusterId)
                .isEqualTo("B");
    }

    private static List<Vote> votes(String survey) {
        List<Vote> votes = new ArrayList<>();
        String[] words = survey.split(" ", -1);
        for (int i = 0; i < words.length; i++) {
            char id = words[i].charAt(0);
            if (id != '-') {
                NodeDescription node = new NodeDescription(
                        String.valueOf(Character.toUpperCase(id)), "n" + i, Character.isUpperCase(id), true);
                votes.add(new Vote("s" + i, node, words[i].endsWith("*")));
            }
        }
        return votes;
    }
}
