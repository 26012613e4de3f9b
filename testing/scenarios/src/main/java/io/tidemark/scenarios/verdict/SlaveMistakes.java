package io.tidemark.scenarios.verdict;

import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import java.util.List;
import java.util.stream.Collectors;

/** Starts a slave with one mistake after another, then corrects it and fails over to it. */
record SlaveMistakes(String name, List<Mistake> mistakes) implements Scenario {

    @Override
    public String description() {
        return "the verdict on a slave that is correct, has vanished, or has a mistake: "
                + mistakes.stream().map(Mistake::toString).collect(Collectors.joining(", "));
    }

    @Override
    public void run(Stage stage) throws Exception {

        CheckedPair pair = new CheckedPair(stage);
        pair.checkAlone("no slave yet");
        for (Mistake mistake : mistakes) {
            pair.startSlaveWith(mistake);
            pair.killSlave();
        }
        pair.startCorrectSlave();
        pair.failOver();
        pair.retire();
        pair.checkAlone("old master retired");
    }
}
