/** Cases: a master is killed, and a slave serves its consumers or takes its role. Internal. */
@NullMarked
package io.tidemark.scenarios.switchovers;

import org.jspecify.annotations.NullMarked;
