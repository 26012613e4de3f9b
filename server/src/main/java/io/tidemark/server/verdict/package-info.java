/** Keeps and relays the reports of brokers' members, and counts takeovers. All of it is in memory only. */
@NullMarked
package io.tidemark.server.verdict;

import org.jspecify.annotations.NullMarked;
