package io.muster.testing;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Tells {@code .ci/steps.sh} how each test ended, if {@code TEST_OUTCOMES} names a file. A line has {@code passed}, {@code failed} or
 * {@code timed-out}, the name by which Surefire runs the test again, and a failure's message. JUnit finds it as a service.
 */
public final class OutcomeFile implements LauncherSessionListener, TestExecutionListener {
    private static final int MAX_MESSAGE_LENGTH = 300;

    private final String file = System.getenv("TEST_OUTCOMES");
    private volatile TestPlan plan;

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        if (file != null) {
            session.getLauncher().registerTestExecutionListeners(this);
        }
    }

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        this.plan = plan;
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            return;
        }
        Optional<Throwable> failure = result.getThrowable();
        String outcome = failure.map(thrown -> Timeouts.isOnlyCauseOf(thrown) ? "timed-out" : "failed")
                .orElse("passed");
        String message = failure.map(Throwable::toString).orElse("").replaceAll("[\\s\\p{Cntrl}\\p{Cs}]+", " ");
        append(outcome + " " + nameOf(test) + " "
                + message.substring(0, Math.min(message.length(), MAX_MESSAGE_LENGTH)));
    }

    /** The cases of a parameterized or dynamic test share their method's name. */
    private String nameOf(TestIdentifier test) {
        TestSource source = test.getSource().orElse(null);
        if (source instanceof MethodSource method) {
            return method.getClassName() + "#" + method.getMethodName();
        }
        if (source instanceof ClassSource type) {
            return type.getClassName();
        }
        return plan.getParent(test).map(this::nameOf).orElse(test.getUniqueId());
    }

    /** In one write, because several JVMs add to the file. */
    private void append(String line) {
        try {
            Files.writeString(Path.of(file), line + "\n", CREATE, APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
