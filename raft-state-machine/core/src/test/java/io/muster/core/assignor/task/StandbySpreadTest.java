package io.muster.core.assignor.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandbySpreadTest {
    private static final List<TaskAssignor> ASSIGNORS =
            List.of(new StickyTaskAssignor(), new HighlyAvailableTaskAssignor());

    @ParameterizedTest(name = "{0} instances of {1} threads, {2} tasks, {3} standbys")
    @CsvSource({"4,1,8,1", "4,1,12,1", "4,2,16,1", "5,1,30,1", "6,2,24,1", "4,1,12,2", "5,1,30,2", "5,1,12,2"})
    void loss_afterInstancesStartedTogether_restoresNothing(int instances, int threads, int tasks, int standbys) {
        for (TaskAssignor assignor : ASSIGNORS) {
            SteadyApplication application = new SteadyApplication(assignor, threads, tasks, standbys);

            application.start(instances);

            assertThat(application.coldStarts()).as(assignor.name()).isZero();
        }
    }

    @ParameterizedTest(name = "{0} instances of {1} threads, {2} tasks, {3} standbys")
    @CsvSource({"3,1,24,1", "4,1,8,1", "4,1,12,1", "4,2,16,1", "5,1,20,1", "5,1,30,1", "6,1,24,1", "4,1,12,2"})
    void loss_afterAScaleOutAndARollingRestart_restoresNothing(int instances, int threads, int tasks, int standbys) {
        for (TaskAssignor assignor : ASSIGNORS) {
            SteadyApplication application = new SteadyApplication(assignor, threads, tasks, standbys);

            for (int instance = 0; instance < instances; instance++) {
                application.start(1);
            }
            assertThat(application.coldStarts()).as(assignor.name()).isZero();

            for (String process : application.processes()) {
                application.stop(process);
                application.start(1);
            }
            assertThat(application.coldStarts()).as(assignor.name()).isZero();
        }
    }

    @ParameterizedTest(name = "{0} instances of {1} threads, {2} tasks")
    @CsvSource({"3,2,24", "4,2,16", "3,4,24"})
    void loss_ofOneThreadAfterTheOther_restoresNothing(int instances, int threads, int tasks) {
        SteadyApplication application = new SteadyApplication(new StickyTaskAssignor(), threads, tasks, 1);

        application.start(instances);

        assertThat(application.stalledTasks()).isZero();
    }

    /** Only some instances have room for a lost one's tasks, and even loads do not let them hold all standbys. */
    @ParameterizedTest(name = "{0} instances of {1} threads, {2} tasks")
    @CsvSource({"4,1,6", "5,1,8", "6,1,20", "5,2,16"})
    void loss_withUnevenShares_stallsNoTaskIfTheAssignorWarmsUp(int instances, int threads, int tasks) {
        SteadyApplication application = new SteadyApplication(new HighlyAvailableTaskAssignor(), threads, tasks, 1);

        application.start(instances);

        assertThat(application.stalledTasks()).isZero();
    }

    @Test
    void scaleOut_restoresOnlyWhatTheNewInstanceGets() {
        // Given
        SteadyApplication application = new SteadyApplication(new StickyTaskAssignor(), 1, 24, 1);
        application.start(3);
        int before = application.restored();

        // When
        application.start(1);

        // Then
        assertThat(application.restored() - before).isEqualTo(2 * 24 / 4);
    }

    @ParameterizedTest(name = "{0} instances of {1} threads, {2} tasks")
    @CsvSource({"3,1,1200", "100,2,2000"})
    void loss_inALargeGroup_restoresNothing(int instances, int threads, int tasks) {
        SteadyApplication application = new SteadyApplication(new StickyTaskAssignor(), threads, tasks, 1);

        application.start(instances);

        assertThat(application.coldStarts(List.of("p0", "p1", "p2"))).isZero();
    }
}
