/** Reads queues, consumers and settings for the lag and the verdict, and changes nothing. Internal. */
@NullMarked
package io.tidemark.broker.host.reports;

import io.tidemark.broker.NullMarked;
