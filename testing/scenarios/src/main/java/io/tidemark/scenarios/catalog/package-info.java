/**
 * Lists: all scenarios in the order of {@code run all}, and the quickstart's demonstration. Add a new scenario to the list of
 * its subject, or else to {@code ScenarioCatalog}.
 */
@NullMarked
package io.tidemark.scenarios.catalog;

import org.jspecify.annotations.NullMarked;
