package io.muster.cli;

import io.muster.quickstart.KafkaRelease;
import io.muster.quickstart.Quickstart;
import io.muster.quickstart.QuickstartOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code muster quickstart}. */
@Command(
        name = "quickstart",
        footer = {
            "%nExamples:",
            "  muster quickstart",
            "  muster quickstart --no-demo --port 19092",
            "%nFor your own Kafka, give --bootstrap-server to muster server or to quickstart.sh."
        },
        description =
                "Runs Apache Kafka, three Muster nodes and a word-count application on this machine, and kills the leader once.")
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class QuickstartCommand implements Callable<Integer> {
    @Option(
            names = "--port",
            defaultValue = "9092",
            description =
                    "Bootstrap port of the first gateway, which also uses the next port. The other two follow in steps of ten. Default: ${DEFAULT-VALUE}, or a free one")
    private int port;

    @Option(
            names = "--data",
            description = "Directory to keep everything in. Default: a temporary one, removed at the end.")
    private @Nullable Path data;

    @Option(
            names = "--kafka",
            description = "Version of the broker: 4.4, or 3.9, which Maven fetches (45 MB). Default: ${DEFAULT-VALUE}")
    private KafkaRelease release = KafkaRelease.V4_4;

    @Option(names = "--no-demo", description = "Leave the word-count application out, and kill no node.")
    private boolean noDemo;

    @Option(
            names = "--secure",
            description = "Make a private CA, and use TLS for clients and mutual TLS for nodes and admin commands.")
    private boolean secure;

    @Option(
            names = "--once",
            description = "End after the demo; with 1 if the counts are wrong or the application noticed the kill.")
    private boolean once;

    @Option(
            names = "--load-balancing",
            description =
                    "Instead of the word count, run three consumers of which one is too slow, and show how Muster relieves it.")
    private boolean loadBalancing;

    @Option(
            names = "--direct-records",
            description =
                    "Instead of the word count, send records straight to a second broker, and kill all nodes while a consumer reads them.")
    private boolean directRecords;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        PrintWriter err = spec.commandLine().getErr();
        if (once && noDemo) {
            err.println("muster quickstart: --once runs the demo, so it cannot be combined with --no-demo");
            return ExitCode.USAGE;
        }
        if (loadBalancing && (once || noDemo)) {
            err.println("muster quickstart: --load-balancing cannot be combined with --once or --no-demo");
            return ExitCode.USAGE;
        }
        if (directRecords && (noDemo || loadBalancing || secure || data != null)) {
            err.println(
                    "muster quickstart: --direct-records cannot be combined with --no-demo, --load-balancing, --secure or --data");
            return ExitCode.USAGE;
        }
        if (!spec.commandLine().getParseResult().hasMatchedOption("--port")) {
            port = Quickstart.freePortFrom(port, directRecords);
        }
        boolean wordCount = !noDemo && !loadBalancing && !directRecords;
        QuickstartOptions options =
                new QuickstartOptions(port, data, release, wordCount, secure, once, loadBalancing, directRecords);
        return new Quickstart(options, spec.commandLine().getOut(), Main::execute).run(err);
    }
}
