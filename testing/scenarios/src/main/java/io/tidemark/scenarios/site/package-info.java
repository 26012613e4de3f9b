/** Cases: a site is installed from the package, on hosts with systemd. */
@NullMarked
package io.tidemark.scenarios.site;

import org.jspecify.annotations.NullMarked;
