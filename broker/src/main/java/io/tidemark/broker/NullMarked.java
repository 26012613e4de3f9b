package io.tidemark.broker;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/**
 * This module's replacement for JSpecify's {@code NullMarked}. NullAway recognizes both by their simple name.
 *
 * <p>JSpecify's annotation targets {@code ElementType.MODULE}, which Java 8 lacks. With {@code --release 8}, javac 17
 * reports that in a warning that cannot be turned off, and warnings are errors in this build. JSpecify's
 * {@code Nullable} is not affected.
 */
@Documented
@Target(ElementType.PACKAGE)
public @interface NullMarked {}
