package io.muster.backup;

import java.time.Instant;

/**
 * Where and when a backup was taken.
 *
 * @param musterVersion the version of that node
 * @param takenAt by that node's clock
 */
public record BackupOrigin(
        String clusterName, String incarnation, String nodeId, String musterVersion, Instant takenAt) {}
