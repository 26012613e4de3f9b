/** What tests of all modules need: RocketMQ's name server and broker as processes, earlier releases, seeds and requirements. */
@NullMarked
package io.tidemark.testkit;

import org.jspecify.annotations.NullMarked;
