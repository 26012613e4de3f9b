/** Delays, corrects and records the requests of consumers and admin tools. Internal. */
@NullMarked
package io.tidemark.broker.host.requests;

import io.tidemark.broker.NullMarked;
