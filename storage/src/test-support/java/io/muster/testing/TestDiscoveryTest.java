package io.muster.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.commons.support.AnnotationSupport.findAnnotatedMethods;
import static org.junit.platform.commons.support.AnnotationSupport.findRepeatableAnnotations;
import static org.junit.platform.commons.support.AnnotationSupport.isAnnotated;
import static org.junit.platform.commons.support.HierarchyTraversalMode.TOP_DOWN;

import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.ReflectionSupport;

/** Runs in every module, and fails if the build would pass over one of its tests in silence. */
class TestDiscoveryTest {
    private static final Pattern INCLUDE = Pattern.compile("<include>\\*\\*/\\*(\\w+)\\.java</include>");
    private static final List<Class<?>> CLASSES = ReflectionSupport.findAllClassesInClasspathRoot(
            Path.of("target", "test-classes").toAbsolutePath().toUri(), type -> true, name -> true);

    @Test
    void everyClassWithTests_isPickedUp() throws IOException {
        // Given
        Path root = Path.of(Files.isDirectory(Path.of("../.mvn")) ? ".." : "../..");
        String poms = Files.readString(root.resolve("pom.xml")) + Files.readString(Path.of("pom.xml"));
        List<String> suffixes =
                INCLUDE.matcher(poms).results().map(match -> match.group(1)).toList();

        // Then
        assertThat(CLASSES).contains(TestDiscoveryTest.class);
        assertThat(CLASSES.stream().filter(TestDiscoveryTest::declaresTests).filter(type -> !runs(type, suffixes)))
                .as("classes with tests that no build runs; their names must end in one of %s", suffixes)
                .isEmpty();
    }

    @Test
    void everyTestMethod_canBeCalled() {
        assertThat(CLASSES.stream().flatMap(TestDiscoveryTest::testMethods))
                .as("JUnit passes over private and static tests")
                .noneMatch(method -> (method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) != 0);
    }

    @Test
    void everyScene_hasATestFactory() {
        assertThat(CLASSES)
                .filteredOn(type -> !Modifier.isAbstract(type.getModifiers())
                        && !SideBySide.scenesIn(type).isEmpty())
                .noneMatch(type ->
                        findAnnotatedMethods(type, TestFactory.class, TOP_DOWN).isEmpty());
    }

    @Test
    void everyTag_isKnownToTheBuild() {
        Stream<AnnotatedElement> tests =
                CLASSES.stream().flatMap(type -> Stream.concat(Stream.of(type), testMethods(type)));

        assertThat(tests.flatMap(test -> findRepeatableAnnotations(test, Tag.class).stream()))
                .allSatisfy(tag -> assertThat(tag.value()).isIn(Set.of("full", "soak", "virtual", "seeds")));
    }

    private static boolean declaresTests(Class<?> type) {
        return testMethods(type).findAny().isPresent()
                || Stream.of(type.getDeclaredFields()).anyMatch(field -> isAnnotated(field, ArchTest.class))
                || isAnnotated(type, AnalyzeClasses.class);
    }

    private static Stream<Method> testMethods(Class<?> type) {
        return Stream.of(type.getDeclaredMethods()).filter(method -> isAnnotated(method, Testable.class));
    }

    /** A contract runs if it has subclasses, and all of them run. */
    private static boolean runs(Class<?> type, List<String> suffixes) {
        if (Modifier.isAbstract(type.getModifiers())) {
            List<Class<?>> subclasses = CLASSES.stream()
                    .filter(other -> other != type && type.isAssignableFrom(other))
                    .toList();
            return !subclasses.isEmpty() && subclasses.stream().allMatch(each -> runs(each, suffixes));
        }
        if (type.getEnclosingClass() != null) {
            return isAnnotated(type, Nested.class)
                    && !Modifier.isStatic(type.getModifiers())
                    && runs(type.getEnclosingClass(), suffixes);
        }
        return suffixes.stream().anyMatch(type.getName()::endsWith);
    }
}
