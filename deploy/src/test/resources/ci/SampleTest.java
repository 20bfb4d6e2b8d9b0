import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** For CiStepsTest. Each of these fails in its first run, and all but one would pass in a second. */
@SuppressWarnings("try")
class SampleTest {
    private static final Duration LIMIT = Duration.ofMillis(200);

    @Test
    void slowOnce() throws Exception {
        boolean isReady = ranBefore("slowOnce");
        await().atMost(LIMIT).until(() -> isReady);
    }

    @Test
    void slowAlways() throws Exception {
        ranBefore("slowAlways");
        await().atMost(LIMIT).until(() -> false);
    }

    @Test
    void wrongOnce() throws Exception {
        assertThat(ranBefore("wrongOnce")).as("no record is lost").isTrue();
    }

    @Test
    void wrongOnceInAWait() throws Exception {
        boolean isComplete = ranBefore("wrongOnceInAWait");
        await().atMost(LIMIT).untilAsserted(() -> assertThat(isComplete).isTrue());
    }

    @Test
    void slowAndWrongOnce() throws Exception {
        boolean isRight = ranBefore("slowAndWrongOnce");
        try (AutoCloseable fixture = () -> assertThat(isRight).isTrue()) {
            await().atMost(LIMIT).until(() -> isRight);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"slowCase", "wrongCase"})
    void cases(String name) throws Exception {
        boolean isRight = ranBefore(name);
        await().atMost(LIMIT).until(() -> isRight || name.equals("wrongCase"));
        assertThat(isRight).isTrue();
    }

    private static boolean ranBefore(String name) throws Exception {
        Path runs = Path.of("../runs");
        boolean before = Files.readAllLines(runs).contains(name);
        Files.write(runs, List.of(name), StandardOpenOption.APPEND);
        return before;
    }
}
