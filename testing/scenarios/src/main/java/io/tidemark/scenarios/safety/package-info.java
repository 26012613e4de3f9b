/**
 * Tools: run one script on a stock broker and on a broker with the plug-in. The group behind the plug-in must receive every
 * message that the stock group receives, and repeat no more. {@code SafetyScenarios} lists such cases from other packages, and
 * {@code DelayLevels} has cases that were released in this package.
 */
@NullMarked
package io.tidemark.scenarios.safety;

import org.jspecify.annotations.NullMarked;
