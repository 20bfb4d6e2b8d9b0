package io.muster.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cli.CommandRun;
import io.muster.testing.Prerequisites;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs the tools that check the packages. */
final class Programs {
    private static final int LIMIT_MINUTES = 10;

    private Programs() {}

    /** Runs a program from PATH to its end. See {@link Prerequisites} for a program that is missing. */
    static CommandRun run(String program, Object... arguments) throws IOException, InterruptedException {
        Prerequisites.require(isOnPath(program), program + " is not on PATH");
        Path output = Files.createTempFile("muster-test-", ".log");
        Process process = new ProcessBuilder(
                        Stream.concat(Stream.of(program), Stream.of(arguments).map(Object::toString))
                                .toList())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            process.getOutputStream().close();
            boolean ended = process.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES);
            String text = Files.readString(output);
            assertThat(ended).as("%s has ended: %s", program, text).isTrue();
            return new CommandRun(process.exitValue(), text);
        } finally {
            process.destroyForcibly();
            Files.delete(output);
        }
    }

    static boolean isOnPath(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }
}
