/** The measurement of how many messages a broker's failure repeats: stock, tuned, and with the plug-in. */
@NullMarked
package io.tidemark.scenarios.duplicates;

import org.jspecify.annotations.NullMarked;
