/** Storage faults: full disks, power loss, corrupt files and failing system calls. Uses the {@code cluster} package. */
@NullMarked
package io.tidemark.testkit.disk;

import org.jspecify.annotations.NullMarked;
