package io.muster.cluster.conformance;

import java.io.IOException;
import java.net.SocketException;
import org.slf4j.LoggerFactory;

/**
 * A run that takes new names each time. A gateway resets connections after a busy machine has held it up. Repeating only the lost request
 * could change the answers that are compared, so the whole run is repeated.
 */
interface RepeatableRun<T> {
    int MAX_RUNS = 3;

    T run() throws IOException;

    /** Only a reset is a reason to repeat: a wrong answer, an orderly close and a timeout are not. */
    static <T> T untilNotReset(RepeatableRun<T> run) throws IOException {
        for (int i = 1; i < MAX_RUNS; i++) {
            try {
                return run.run();
            } catch (SocketException reset) {
                LoggerFactory.getLogger(RepeatableRun.class).warn("repeating a run after a reset", reset);
            }
        }
        return run.run();
    }
}
