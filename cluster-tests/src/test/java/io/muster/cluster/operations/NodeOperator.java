package io.muster.cluster.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cli.Main;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

/** Runs {@code muster nodes} as docs/operations.md describes it. */
final class NodeOperator {
    private static final Logger LOG = LoggerFactory.getLogger(NodeOperator.class);
    private static final Duration STOP_LIMIT = Duration.ofSeconds(60);

    private final MusterCluster muster;

    /** What a command printed to both outputs. */
    record Result(int exitCode, String output) {}

    NodeOperator(MusterCluster muster) {
        this.muster = muster;
    }

    /** Announces a node, without starting it. */
    MusterNode announce(String id, MusterNode asked) {
        MusterNode node = muster.newNode(id, asked);
        succeed(asked, "add " + id + addressesOf(node));
        return node;
    }

    /** Starts an announced node, and waits for its vote. */
    void start(MusterNode node) {
        node.launch();
        awaitFinished(muster.nodes().get(0));
        node.awaitReady();
    }

    String awaitFinished(MusterNode asked) {
        return succeed(asked, "list --wait");
    }

    /** Removes a live node, which must stop by itself. */
    void remove(MusterNode node, MusterNode asked) {
        succeed(asked, "remove " + node.id());
        assertThat(node.awaitExit(STOP_LIMIT)).isZero();
        assertThat(node.said()).contains("was removed from the cluster").doesNotContain("cannot go on");
        muster.forget(node);
    }

    /** Replaces a node by one at other addresses, without starting that. */
    MusterNode replace(MusterNode old, MusterNode asked) {
        muster.forget(old);
        MusterNode node = muster.newNode(old.id(), asked);
        succeed(asked, "replace " + old.id() + addressesOf(node));
        return node;
    }

    String succeed(MusterNode asked, String arguments) {
        Result result = ask(asked, arguments);
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }

    String refusal(MusterNode asked, String arguments) {
        Result result = ask(asked, arguments);
        assertThat(result.exitCode()).as(result.output()).isOne();
        assertThat(result.output()).hasLineCount(1);
        return result.output();
    }

    private static Result ask(MusterNode asked, String arguments) {
        return run(arguments + " --timeout=90 --connect-timeout=20 " + String.join(" ", asked.adminOptions()));
    }

    static Result run(String arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        int exitCode =
                new CommandLine(Main.class).setOut(writer).setErr(writer).execute(("nodes " + arguments).split(" "));
        LOG.warn("muster nodes {}\n{}", arguments, output);
        return new Result(exitCode, output.toString());
    }

    private static String addressesOf(MusterNode node) {
        return " --raft=" + node.raftAddress() + " --rpc=" + node.adminAddress();
    }
}
