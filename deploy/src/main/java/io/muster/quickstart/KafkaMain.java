package io.muster.quickstart;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kafka.Kafka;
import kafka.tools.StorageTool;

/** The broker's process, which formats a new data directory first. It uses only what every {@link KafkaRelease} has. */
public final class KafkaMain {
    private KafkaMain() {}

    /**
     * Runs the broker until SIGTERM.
     *
     * @param args the broker's configuration file, its data directory, and the options for formatting, with the cluster's id
     */
    public static void main(String[] args) {
        if (!Files.exists(Path.of(args[1], "meta.properties"))) {
            format(args[0], List.of(args).subList(2, args.length));
        }
        Kafka.main(new String[] {args[0]});
    }

    private static void format(String properties, List<String> options) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        List<String> args = new ArrayList<>(List.of("format", "--config", properties));
        args.addAll(options);
        if (StorageTool.execute(args.toArray(String[]::new), new PrintStream(output, true, StandardCharsets.UTF_8))
                != 0) {
            System.err.println(
                    "Kafka's data directory cannot be formatted: " + output.toString(StandardCharsets.UTF_8));
            System.exit(1);
        }
    }
}
