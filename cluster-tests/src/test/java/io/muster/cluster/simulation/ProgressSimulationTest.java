package io.muster.cluster.simulation;

import io.muster.cluster.simulation.checks.Checks;
import java.nio.file.Path;
import java.util.LongSummaryStatistics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** No single fault stops a group or costs a session, unless its clients are cut off from their gateway; see docs/testing.md. */
@Tag("virtual")
final class ProgressSimulationTest {
    @TempDir
    private Path directory;

    /** Each kind that is left out is part of another. */
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"NODE_FROM_NODE", "GATEWAY_FROM_NODE", "VANISHED_MACHINE"})
    @Tag("full")
    void worstVariant_stopsNoMember(LastingFault fault) {
        ProgressLife.live(fault, 1, directory, Safeguard.all());
    }

    @ParameterizedTest
    @EnumSource
    @Tag("soak")
    void everyVariant_stopsNoMember(LastingFault fault) {
        LongSummaryStatistics stalls = new LongSummaryStatistics();
        Seeds.forEach(
                fault.variants(), seed -> stalls.accept(ProgressLife.live(fault, seed, directory, Safeguard.all())));
        System.out.println(Checks.label(fault) + ": the longest stall is " + stalls.getMax() + " ms");
    }
}
