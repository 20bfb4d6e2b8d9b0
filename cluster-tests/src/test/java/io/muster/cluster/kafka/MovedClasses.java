package io.muster.cluster.kafka;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Finds a class of this build in a release. The first releases have the server and the quickstart below {@code cli}. */
final class MovedClasses {
    private MovedClasses() {}

    /** @param name of the class in this build */
    private static String nameIn(ClassLoader classes, String name) {
        return classes.getResource(name.replace('.', '/') + ".class") != null
                ? name
                : name.replaceFirst("\\.muster\\.(server\\.)?", ".muster.cli.");
    }

    static String nameIn(String classPath, Class<?> type) {
        try {
            List<URL> entries = new ArrayList<>();
            for (String entry : classPath.split(File.pathSeparator)) {
                entries.add(Path.of(entry).toUri().toURL());
            }
            try (URLClassLoader classes = new URLClassLoader(entries.toArray(URL[]::new), null)) {
                return nameIn(classes, type.getName());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
