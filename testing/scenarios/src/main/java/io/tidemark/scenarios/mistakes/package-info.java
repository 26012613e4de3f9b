/** Cases: a broker gets a wrong store, a replaced file, or the name of another broker. Internal. */
@NullMarked
package io.tidemark.scenarios.mistakes;

import org.jspecify.annotations.NullMarked;
