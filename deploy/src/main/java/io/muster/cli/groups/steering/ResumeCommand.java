package io.muster.cli.groups.steering;

import io.muster.cli.client.AdminOptions;
import io.muster.rpc.proto.AdminWire;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster groups resume}. */
@Command(
        name = "resume",
        description = "Gives paused partitions back to the members.",
        footer = {"%nExamples:", "  muster groups resume orders", "  muster groups resume orders --topic payments:0"})
public @SuppressWarnings("NullAway.Init") // picocli sets the fields
final class ResumeCommand implements Callable<Integer> {
    @Mixin
    private AdminOptions options;

    @Parameters(paramLabel = "GROUP")
    private String groupId;

    @Option(
            names = "--topic",
            paramLabel = "TOPIC[:PARTITIONS]",
            description =
                    "A topic, or some of its partitions as in orders:0,4-7. Repeatable. Default: all that is paused.")
    private @Nullable List<String> topics;

    @Override
    public Integer call() {
        AdminWire.ResumeGroupRequest request = AdminWire.ResumeGroupRequest.newBuilder()
                .setGroupId(groupId)
                .setScope(TopicArguments.parse(topics, options))
                .setSetBy(Operator.name())
                .build();
        // Resuming twice does no harm, so it is retried like a read.
        return options.read(stub -> ConstraintsCommand.remaining(stub, groupId, stub.resumeGroup(request)));
    }
}
