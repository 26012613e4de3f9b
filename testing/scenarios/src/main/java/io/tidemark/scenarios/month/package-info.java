/**
 * Program: an ordinary month of an untidy site. {@code Site} has the brokers and their messages, {@code Operator} draws the changes,
 * {@code Tools} makes them, and each {@code Group} compares the bodies that its listener gets with what those changes mean.
 */
@NullMarked
package io.tidemark.scenarios.month;

import org.jspecify.annotations.NullMarked;
