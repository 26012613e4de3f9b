/** The plug-in's settings, from broker.conf and system properties. Uses no RocketMQ type. */
@NullMarked
package io.tidemark.broker.settings;

import io.tidemark.broker.NullMarked;
