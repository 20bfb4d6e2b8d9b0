package io.muster.core.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.load.LoadAdvice.State;
import io.muster.core.load.Measures.OfMember;
import java.util.List;
import org.junit.jupiter.api.Test;

class CapacitiesTest {
    private static final OfMember MEASURED_EARLIER = new OfMember(State.KEEPS_UP, 50, false, false, 30, 0.1, 1);
    private static final OfMember NEVER_BEHIND = new OfMember(State.KEEPS_UP, 0, false, false, 30, 0.1, 1);

    @Test
    void earlierMeasures_withinTheErrorOfANewOne_stand() {
        assertThat(besideOneThatHandles(40, 0.25)).containsExactly(40, 50, 50);
    }

    @Test
    void earlierMeasures_beyondThatError_giveWayToASlowdownOfAll() {
        assertThat(besideOneThatHandles(30, 0.25)).containsExactly(30, 40, 40);
    }

    private static double[] besideOneThatHandles(double rate, double error) {
        OfMember overloaded = new OfMember(State.OVERLOADED, rate, true, false, rate, error, 1);
        return Capacities.guesses(List.of(overloaded, MEASURED_EARLIER, NEVER_BEHIND))
                .get(0);
    }
}
