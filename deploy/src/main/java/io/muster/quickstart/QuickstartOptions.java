package io.muster.quickstart;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The options of {@code muster quickstart}.
 *
 * @param data null for a temporary directory, which is removed at the end
 * @param demo whether the word-count application runs
 * @param loadBalancing whether the consumers of {@link LoadBalancingDemo} run in its place
 * @param directRecords whether {@link DirectRecordsDemo} runs in its place
 */
public record QuickstartOptions(
        int port,
        @Nullable Path data,
        KafkaRelease release,
        boolean demo,
        boolean secure,
        boolean once,
        boolean loadBalancing,
        boolean directRecords) {
    boolean keepsData() {
        return data != null;
    }
}
