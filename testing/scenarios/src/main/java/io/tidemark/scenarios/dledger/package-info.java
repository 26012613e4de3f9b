/** Cases: a crash damages the queues of a DLedger member, and the plug-in or an operator repairs them. Internal. */
@NullMarked
package io.tidemark.scenarios.dledger;

import org.jspecify.annotations.NullMarked;
