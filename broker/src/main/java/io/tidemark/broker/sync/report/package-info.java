/** What the plug-in reports about itself: its status, notices, and broken invariants. Internal. */
@NullMarked
package io.tidemark.broker.sync.report;

import io.tidemark.broker.NullMarked;
