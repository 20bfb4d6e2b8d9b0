package io.muster.wire;

import io.muster.capacity.DiskReading;
import io.muster.capacity.DiskState;
import io.muster.rpc.proto.AdminWire;
import io.muster.support.ByteSizes;

/** Translates the state of a disk for the admin service. */
public final class DiskCodec {
    private DiskCodec() {}

    /** Free space is rounded down to megabytes, so that a watch of the cluster is not woken by every write. */
    public static AdminWire.DiskStatus encode(DiskReading disk) {
        return AdminWire.DiskStatus.newBuilder()
                .setState(encode(disk.state()))
                .setFreeBytes(disk.freeBytes() / ByteSizes.MEGABYTE * ByteSizes.MEGABYTE)
                .setTotalBytes(disk.totalBytes())
                .setWarnBelowBytes(disk.limits().warnBelowBytes())
                .setRefuseBelowBytes(disk.limits().refuseBelowBytes())
                .setStopBelowBytes(disk.limits().stopBelowBytes())
                .setLogLimitBytes(disk.limits().logBytes())
                .build();
    }

    private static AdminWire.DiskStatus.State encode(DiskState state) {
        return switch (state) {
            case OK -> AdminWire.DiskStatus.State.STATE_OK;
            case LOW -> AdminWire.DiskStatus.State.STATE_LOW;
            case REFUSING_NEW_GROUPS -> AdminWire.DiskStatus.State.STATE_REFUSING_NEW_GROUPS;
            case STOPPING -> AdminWire.DiskStatus.State.STATE_STOPPING;
        };
    }
}
