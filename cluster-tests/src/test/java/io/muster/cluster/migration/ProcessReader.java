package io.muster.cluster.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kit.OtherClient;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.assertj.core.api.Assertions;

/** An {@link OtherClient} with its default commits. */
final class ProcessReader implements GroupReader {
    private static final String ERROR = "error ";

    private final Process process;
    private final CompletableFuture<Void> ended;

    /** @param mode the variable that tells the script how to behave */
    private ProcessReader(ProcessBuilder builder, String mode, ReadRecords read, Consumer<String> errors) {
        builder.environment().put(mode, "true");
        builder.redirectError(
                ProcessBuilder.Redirect.appendTo(builder.redirectError().file()));
        try {
            this.process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        this.ended = CompletableFuture.runAsync(
                () -> readOutput(read, errors), task -> new Thread(task, "reader-output").start());
    }

    /** A member that reads its topic from the beginning, and fails at any error. */
    static Kind of(OtherClient client) {
        return (group, place) -> new ProcessReader(
                client.process(group.bootstrap(), group.id(), group.topic()),
                "MIGRATING",
                group.read(),
                Assertions::fail);
    }

    /** @param errors takes those that reach the application, after which it goes on */
    static ProcessReader atDefaults(ProcessBuilder builder, ReadRecords read, Consumer<String> errors) {
        return new ProcessReader(builder, "DEFAULTS", read, errors);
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

    void kill() {
        process.destroyForcibly().onExit().join();
    }

    private void readOutput(ReadRecords read, Consumer<String> errors) {
        process.inputReader(StandardCharsets.UTF_8).lines().forEach(line -> {
            if (line.startsWith(ERROR)) {
                errors.accept(line.substring(ERROR.length()));
                return;
            }
            String[] words = line.split(" ");
            if (words.length != 2) {
                throw new AssertionError("the client has polled no record but " + line);
            }
            read.add(this, Integer.parseInt(words[0]), Long.parseLong(words[1]));
        });
    }
}
