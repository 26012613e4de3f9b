/** Program: measures how many messages a broker's failure repeats on stock, on tuned stock, and with the plug-in. */
@NullMarked
package io.tidemark.scenarios.duplicates;

import org.jspecify.annotations.NullMarked;
