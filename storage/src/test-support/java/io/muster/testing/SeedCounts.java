package io.muster.testing;

import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/** How many seeds a test with {@link ManySeeds} gets in this build. */
public final class SeedCounts implements AroundPropertyHook {
    private static final boolean FEW = Boolean.getBoolean("tests.fewSeeds");

    /** For fuzzers, whose full number is jqwik's setting. */
    private static final int FEW_INPUTS = 500;

    public static int of(int all) {
        return FEW ? Math.ceilDiv(all, 10) : all;
    }

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        if (FEW) {
            context.attributes()
                    .setTries(context.attributes().tries().map(SeedCounts::of).orElse(FEW_INPUTS));
        }
        return property.execute();
    }
}
