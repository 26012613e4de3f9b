/**
 * Tests of whole clusters: real server processes on this machine, with injected faults, observed from outside.
 * {@link io.tidemark.testkit.cluster.LocalCluster} is the fixture.
 */
@NullMarked
package io.tidemark.server.cluster;

import org.jspecify.annotations.NullMarked;
