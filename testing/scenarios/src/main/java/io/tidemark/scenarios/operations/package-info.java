/** Cases: an operator works on a running broker, with {@code mqadmin} or Tidemark's command line. Internal. */
@NullMarked
package io.tidemark.scenarios.operations;

import org.jspecify.annotations.NullMarked;
