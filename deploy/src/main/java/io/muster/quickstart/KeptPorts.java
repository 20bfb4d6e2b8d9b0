package io.muster.quickstart;

import io.muster.server.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The ports that a quickstart picked for itself. Kafka and the nodes store each other's addresses, so a directory keeps its ports. */
final class KeptPorts {
    private static final String NAME = "ports";
    private static final Pattern ADDRESS = Pattern.compile(":(\\d{1,5})");

    private KeptPorts() {}

    /**
     * The ports stored in the directory, or free ones for a new directory.
     *
     * @throws QuickstartException if one is in use, or the directory does not say which they are
     */
    static List<Integer> of(Path directory, int count) throws IOException, QuickstartException {
        Path file = directory.resolve(NAME);
        if (!Files.exists(file)) {
            List<Integer> first =
                    Files.exists(directory.resolve("node-1")) ? configured(directory, count) : FreePorts.find(count);
            Files.write(file, first.stream().map(String::valueOf).toList());
        }
        List<Integer> ports = read(file);
        if (ports.size() != count) {
            throw new QuickstartException(file + " is damaged; choose another directory with --data");
        }
        for (int port : ports) {
            if (!FreePorts.isFree(port)) {
                throw new QuickstartException("port " + port + ", which " + directory
                        + " was begun with, is in use; end what uses it, or choose another directory with --data");
            }
        }
        return ports;
    }

    /** The first release kept them only in the configurations of the broker and the nodes. */
    private static List<Integer> configured(Path directory, int count) throws IOException, QuickstartException {
        List<Integer> ports = new ArrayList<>(portsIn(directory.resolve("kafka/server.properties"), "listeners="));
        ports.addAll(portsIn(directory.resolve("node-1/muster.yaml"), "  - {id: "));
        if (ports.size() != count) {
            throw new QuickstartException(
                    directory + " holds the data of an earlier quickstart and does not say on which"
                            + " ports; choose another directory with --data");
        }
        return ports;
    }

    private static List<Integer> portsIn(Path file, String lineStart) throws IOException {
        if (!Files.exists(file)) {
            return List.of();
        }
        return Files.readAllLines(file).stream()
                .filter(line -> line.startsWith(lineStart))
                .flatMap(line -> ADDRESS.matcher(line).results())
                .map(address -> Integer.valueOf(address.group(1)))
                .toList();
    }

    private static List<Integer> read(Path file) throws IOException, QuickstartException {
        try {
            return Files.readAllLines(file).stream().map(Integer::valueOf).toList();
        } catch (NumberFormatException e) {
            throw new QuickstartException(file + " is damaged; choose another directory with --data", e);
        }
    }
}
