package io.muster.cluster.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.clients.OtherClient;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A classic consumer of another language or age, with its default commits. */
final class ProcessReader implements GroupReader {
    private final Process process;
    private final CompletableFuture<Void> ended;

    private ProcessReader(Process process, ReadRecords read) {
        this.process = process;
        this.ended =
                CompletableFuture.runAsync(() -> readOutput(read), task -> new Thread(task, "reader-output").start());
    }

    static Kind of(OtherClient client) {
        return (group, place) -> {
            ProcessBuilder builder = client.process(group.bootstrap(), group.id(), group.topic());
            builder.environment().put("MIGRATING", "true");
            builder.redirectError(
                    ProcessBuilder.Redirect.appendTo(builder.redirectError().file()));
            try {
                return new ProcessReader(builder.start(), group.read());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
    }

    @Override
    public void assertWell() {
        ended.getNow(null);
        assertThat(process.isAlive()).as("the client runs").isTrue();
    }

    @Override
    public void close() {
        try (OutputStream input = process.getOutputStream()) {
            input.write('\n');
            input.flush();
            ended.orTimeout(1, TimeUnit.MINUTES).join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            process.destroyForcibly();
        }
    }

    private void readOutput(ReadRecords read) {
        process.inputReader(StandardCharsets.UTF_8).lines().forEach(line -> {
            String[] words = line.split(" ");
            if (words.length != 2) {
                throw new AssertionError("the client has polled no record but " + line);
            }
            read.add(this, Integer.parseInt(words[0]), Long.parseLong(words[1]));
        });
    }
}
