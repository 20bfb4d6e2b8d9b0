package io.muster.testing;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Lets tests that mostly wait share that time. JUnit's own concurrency cannot, because the classes take all of its threads. */
public final class SideBySide {
    private static final int SCENES_AT_ONCE = 6;

    /** JUnit does not limit the time of a dynamic test. */
    private static final long LIMIT_SECONDS = Long.getLong("junit.jupiter.execution.timeout.default", 900);

    /** A test without parameters that runs beside the other scenes of its class, in a test factory that returns {@link #scenesOf}. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.METHOD)
    public @interface Scene {}

    private SideBySide() {}

    /** The scenes share the instance, and one call of its {@code BeforeEach} and {@code AfterEach} methods. */
    public static Stream<DynamicTest> scenesOf(Object test) {
        return tests(
                SCENES_AT_ONCE,
                scenesIn(test.getClass()),
                Method::getName,
                scene -> ReflectionSupport.invokeMethod(scene, test));
    }

    static List<Method> scenesIn(Class<?> type) {
        return AnnotationSupport.findAnnotatedMethods(type, Scene.class, HierarchyTraversalMode.TOP_DOWN);
    }

    /** Starts the cases in their order, and returns a test for each that waits for its result. */
    public static <T> Stream<DynamicTest> tests(
            int atOnce, List<T> cases, Function<T, String> name, ThrowingConsumer<T> test) {
        ExecutorService threads = Executors.newFixedThreadPool(atOnce);
        List<DynamicTest> tests = cases.stream()
                .map(each -> start(name.apply(each), each, test, threads))
                .toList();
        threads.shutdown();
        return tests.stream();
    }

    private static <T> DynamicTest start(String name, T input, ThrowingConsumer<T> test, ExecutorService threads) {
        CompletableFuture<Throwable> failure = new CompletableFuture<>();
        threads.execute(() -> {
            Thread.currentThread().setName(name);
            try {
                test.accept(input);
                failure.complete(null);
            } catch (Throwable thrown) {
                failure.complete(thrown);
            }
        });
        return dynamicTest(name, () -> {
            Throwable thrown = failure.get(LIMIT_SECONDS, TimeUnit.SECONDS);
            if (thrown != null) {
                throw thrown;
            }
        });
    }
}
