package io.muster.cluster.deploys;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kit.StreamsRelease;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.streams.KafkaStreams;

/**
 * Loads the application with an older version of Kafka Streams, which is far cheaper than a JVM for each start. All versions use the
 * tests' RocksDB, because two copies of its native library would share their static variables.
 */
final class OlderStreams extends URLClassLoader {
    private static final Map<StreamsRelease, OlderStreams> LOADERS = new EnumMap<>(StreamsRelease.class);

    static {
        registerAsParallelCapable();
    }

    private OlderStreams(URL[] classPath) {
        super(classPath, getPlatformClassLoader());
    }

    /** As {@link CountingService#start}. */
    static Runnable start(StreamsRelease streams, List<String> args) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try {
            ClassLoader loader = loader(streams);
            thread.setContextClassLoader(loader);
            URL jar = loader.loadClass(KafkaStreams.class.getName())
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation();
            assertThat(jar.getPath()).contains("kafka-streams-" + streams.number());
            return (Runnable) loader.loadClass(CountingService.class.getName())
                    .getMethod("start", List.class)
                    .invoke(null, args);
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("cannot start Kafka Streams " + streams.number(), e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static synchronized ClassLoader loader(StreamsRelease streams) throws IOException {
        if (!LOADERS.containsKey(streams)) {
            List<URL> urls = new ArrayList<>();
            for (String entry : streams.classPath().split(File.pathSeparator)) {
                urls.add(Path.of(entry).toUri().toURL());
            }
            LOADERS.put(streams, new OlderStreams(urls.toArray(URL[]::new)));
        }
        return LOADERS.get(streams);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return name.startsWith("org.rocksdb.")
                ? OlderStreams.class.getClassLoader().loadClass(name)
                : super.loadClass(name, resolve);
    }
}
