/**
 * The Java client. Applications start with {@link io.tidemark.client.TidemarkClient}. The package uses the {@code core}
 * module and Netty, and no server code.
 *
 * <p>The commit path: {@link io.tidemark.client.AdmissionControl} admits the commit if the client has capacity.
 * {@link io.tidemark.client.CommitSender} adds it to the {@link io.tidemark.client.CommitQueue}, batches the ready
 * commits into frames, and sends them over the connection that {@link io.tidemark.client.Route} has chosen. The result
 * goes to the blocked caller, or through {@link io.tidemark.client.ResponseThread} to a future.
 *
 * <p>Reads and administrative requests are not queued or batched: {@link io.tidemark.client.RequestSender} sends each
 * one separately.
 */
@NullMarked
package io.tidemark.client;

import org.jspecify.annotations.NullMarked;
