package io.muster.quickstart;

/** The broker and the nodes of a quickstart, once they have started. */
record QuickstartCluster(
        QuickstartLayout layout, QuickstartKafka kafka, QuickstartNodes nodes, QuickstartAdmin admin) {}
