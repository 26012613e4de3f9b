/** Cases: a broker ends while it saves its offsets, or just after it has. */
@NullMarked
package io.tidemark.scenarios.saves;

import org.jspecify.annotations.NullMarked;
