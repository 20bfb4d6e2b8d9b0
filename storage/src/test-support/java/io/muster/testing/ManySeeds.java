package io.muster.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import org.junit.jupiter.api.Tag;

/**
 * A random test that only computes. The first tier runs a tenth of its seeds, and {@code .ci/run} all of them in its step for virtual time.
 * Properties need nothing else; other tests ask {@link SeedCounts}.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("seeds")
@net.jqwik.api.Tag("seeds")
@AddLifecycleHook(SeedCounts.class)
public @interface ManySeeds {}
