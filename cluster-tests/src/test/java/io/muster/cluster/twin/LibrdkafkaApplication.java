package io.muster.cluster.twin;

import io.muster.cluster.kit.Librdkafka;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A poll loop in a Python process. Without automatic commits, it commits once a second and before it revokes. It crashes by {@code kill -9}. */
final class LibrdkafkaApplication {
    private LibrdkafkaApplication() {}

    static void run(Member member) throws IOException {
        Process process = start(member);
        CompletableFuture<Void> output = CompletableFuture.runAsync(
                () -> process.inputReader()
                        .lines()
                        .map(Fact::parse)
                        .forEach(member.twin().journal()::add),
                task -> new Thread(task).start());
        try (PrintStream input = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8)) {
            Set<String> subscribed = Set.of();
            do {
                Set<String> topics = member.twin().subscription();
                if (!topics.equals(subscribed)) {
                    input.println(String.join(" ", topics));
                    subscribed = topics;
                }
            } while (member.runsAfter(Duration.ofMillis(250)) && process.isAlive());
            if (member.crashes()) {
                process.toHandle().destroyForcibly(); // Process.destroyForcibly would drop its last lines
            }
        }
        try {
            output.orTimeout(2, TimeUnit.MINUTES).join();
            int exit = process.onExit().join().exitValue();
            if (exit != 0 && !member.crashes()) {
                throw new IOException("the process ended with " + exit);
            }
        } finally {
            process.destroyForcibly();
        }
    }

    private static Process start(Member member) throws IOException {
        List<String> command =
                new ArrayList<>(List.of(Librdkafka.require(), "src/test/resources/twin/member.py", member.name()));
        member.settings().forEach((key, value) -> command.add(key + "=" + value));
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        member.twin().file(member.name() + ".log").toFile()))
                .start();
    }
}
