package io.muster.cluster.migration;

/** A running member of a group. */
interface GroupReader extends AutoCloseable {
    /** Starts the member at one of the group's places, which a static member uses as its instance id. */
    interface Kind {
        GroupReader start(MigratingGroup group, int place);
    }

    /** Fails if the member has seen an error, or was told that it had lost its partitions. */
    void assertWell();

    /** Leaves the group, and waits for that. */
    @Override
    void close();
}
