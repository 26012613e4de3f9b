/** The jar's main class, with which a broker's host tests itself. It needs no class of RocketMQ. Internal. */
@NullMarked
package io.tidemark.broker.selftest;

import io.tidemark.broker.NullMarked;
