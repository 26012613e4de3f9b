package io.tidemark.dist.image;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Marks tests that need the engine and the images of {@code scripts/dev/test-image}. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("slow")
@Tag("image")
@EnabledIfSystemProperty(named = "tidemark.test.engine", matches = ".+", disabledReason = "run scripts/dev/test-image")
@interface NeedsEngine {}
