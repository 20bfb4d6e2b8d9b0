package io.muster.rpc;

import io.grpc.MethodDescriptor;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.muster.rpc.proto.AdminServiceGrpc;
import java.util.Set;

/** What a method offers to a caller whose certificate is limited to groups. A method that is not named here offers nothing. */
enum LimitedAccess {
    REFUSED,
    /**
     * The request's {@code group_id} must be the caller's. No other field is checked, so the method must not read, change or mention
     * another group.
     */
    OWN_GROUP,
    /** The method itself leaves out what {@link Callers#groups} does not cover. */
    FILTERED,
    /** The method knows nothing about groups or other nodes. */
    OPEN;

    private static final Set<String> OPEN_SERVICES = Set.of(
            HealthGrpc.SERVICE_NAME,
            ServerReflectionGrpc.SERVICE_NAME,
            io.grpc.reflection.v1alpha.ServerReflectionGrpc.SERVICE_NAME);

    static LimitedAccess of(String fullMethodName) {
        String service = String.valueOf(MethodDescriptor.extractFullServiceName(fullMethodName));
        if (!service.equals(AdminServiceGrpc.SERVICE_NAME)) {
            return OPEN_SERVICES.contains(service) ? OPEN : REFUSED;
        }
        return switch (String.valueOf(MethodDescriptor.extractBareMethodName(fullMethodName))) {
            case "ListGroups" -> FILTERED;
            case "DescribeGroup",
                    "WatchGroup",
                    "DescribeGroupConfigs",
                    "AlterGroupConfigs",
                    "GroupHistory",
                    "GroupLag",
                    "ExplainGroup",
                    "ListRefusals",
                    "WhatIf",
                    "FreezeGroup",
                    "ThawGroup",
                    "PauseGroup",
                    "ResumeGroup",
                    "DrainMembers",
                    "UndrainMembers",
                    "ListConstraints",
                    "SetPool",
                    "DeletePool",
                    "ListPools",
                    "SeekGroup",
                    "GuardedSeek",
                    "SkipRecord",
                    "GetSeek",
                    "ControlSeek",
                    "DeleteGroup",
                    "ReleaseGroup",
                    "DescribeTopology",
                    "ApproveTopology",
                    "CheckTopology",
                    "ApproveDescribedTopology",
                    "RollBackTopology",
                    "ResetTopology",
                    "RemoveMember" -> OWN_GROUP;
            default -> REFUSED;
        };
    }
}
