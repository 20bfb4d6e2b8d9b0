package io.muster.testing;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** What holds for every wait. JUnit finds it as a service. */
public final class AwaitilityDefaults implements LauncherSessionListener {
    @Override
    public void launcherSessionOpened(LauncherSession session) {
        Awaitility.setDefaultPollDelay(Duration.ZERO);
        Awaitility.setDefaultTimeout(Duration.ofSeconds(30));
        // The handler is the JVM's, so a thread of one class would fail a wait of another. Each fixture checks its own.
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
    }
}
