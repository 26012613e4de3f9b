/**
 * The client; applications begin with {@link io.tidemark.client.TidemarkClient}. A commit's way: {@link
 * io.tidemark.client.AdmissionControl} lets it in while there is room, {@link io.tidemark.client.CommitSender} puts it into the
 * {@link io.tidemark.client.CommitQueue} and sends what that lets go, in frames, over the connection that {@link
 * io.tidemark.client.Route} has found. The answer goes to the thread that waits for it, or through {@link
 * io.tidemark.client.AnswerThread} to a future. Reads and administrative requests have no queue: {@link
 * io.tidemark.client.RequestSender} sends each by itself.
 */
@NullMarked
package io.tidemark.client;

import org.jspecify.annotations.NullMarked;
