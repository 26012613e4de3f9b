package io.tidemark.scenarios.resets;

import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;

/** A scenario that runs one script beside one node, with a stock broker and with the plug-in. */
interface ResetScenario extends Scenario {

    void run(Side side) throws Exception;

    @Override
    default void run(Stage stage) throws Exception {
        stage.start(1);
        stage.sideBySide(side -> {
            run(side);
            return true;
        });
    }
}
