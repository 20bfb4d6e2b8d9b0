package io.muster.quickstart;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The brokers that the quickstart can run. */
public enum KafkaRelease {
    /** Part of the distribution. */
    V4_4("4.4"),
    /** Fetched on first use. */
    V3_9("3.9");

    private final String label;

    KafkaRelease(String label) {
        this.label = label;
    }

    /** Reserves the broker's directory for this version, because an older broker cannot read a newer one's data. */
    void reserve(Path directory) throws IOException, QuickstartException {
        Path file = directory.resolve("release");
        if (!Files.exists(file)) {
            Files.writeString(file, label);
        }
        String owner = Files.readString(file);
        if (!owner.equals(label)) {
            throw new QuickstartException(
                    directory + " holds data of Kafka " + owner + ": use --kafka " + owner + ", or another --data");
        }
    }

    /** The value of {@code --kafka}. */
    @Override
    public String toString() {
        return label;
    }
}
