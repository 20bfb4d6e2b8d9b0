package io.muster.core.value.load;

import java.util.List;

/**
 * What a group's next target is computed from if it is assigned by load.
 *
 * @param moves those that no target has made yet
 */
public record LoadPlan(LoadWeights weights, List<LoadMove> moves) {
    /** Leaves the target to the group's assignor. */
    public static final LoadPlan NONE = new LoadPlan(LoadWeights.NONE, List.of());

    public LoadPlan {
        moves = List.copyOf(moves);
    }

    public boolean isEmpty() {
        return equals(NONE);
    }
}
