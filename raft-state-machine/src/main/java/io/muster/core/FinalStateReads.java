package io.muster.core;

import io.muster.core.message.Command;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.ConsumerCommand;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.InternalCommand;
import io.muster.core.message.StreamsCommand;

/** Selects the read-only commands that are answered last in a decision, so that they never see an intermediate state of the group. */
final class FinalStateReads implements Command.Handler<Boolean>, GroupCommand.Handler<Boolean> {
    private static final FinalStateReads INSTANCE = new FinalStateReads();

    private FinalStateReads() {}

    static boolean includes(Command command) {
        return command.accept(INSTANCE);
    }

    @Override
    public Boolean on(ConsumerCommand command) {
        return false;
    }

    @Override
    public Boolean on(StreamsCommand command) {
        return false;
    }

    @Override
    public Boolean on(CommitCommand command) {
        return false;
    }

    @Override
    public Boolean on(InternalCommand command) {
        return false;
    }

    @Override
    public Boolean on(GroupCommand command) {
        return command.accept((GroupCommand.Handler<Boolean>) this);
    }

    @Override
    public Boolean on(GroupCommand.Describe command) {
        return true;
    }

    @Override
    public Boolean on(GroupCommand.Inspect command) {
        return true;
    }

    @Override
    public Boolean on(GroupCommand.History command) {
        return true;
    }

    @Override
    public Boolean on(GroupCommand.Delete command) {
        return false;
    }

    @Override
    public Boolean on(GroupCommand.Release command) {
        return false;
    }

    @Override
    public Boolean on(GroupCommand.RemoveMembers command) {
        return false;
    }

    @Override
    public Boolean on(GroupCommand.ShortenSession command) {
        return false;
    }

    @Override
    public Boolean on(GroupCommand.AlterConfigs command) {
        return false;
    }

    /** Configs are read in order of arrival. */
    @Override
    public Boolean on(GroupCommand.DescribeConfigs command) {
        return false;
    }

    @Override
    public Boolean on(GroupCommand.Freeze command) {
        return false;
    }

    @Override
    public Boolean on(GroupCommand.Thaw command) {
        return false;
    }
}
