/** The broker plug-in, which keeps a stock RocketMQ broker's consumer offsets in Tidemark. */
@NullMarked
package io.tidemark.broker;
