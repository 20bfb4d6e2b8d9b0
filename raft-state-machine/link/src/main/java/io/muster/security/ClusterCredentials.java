package io.muster.security;

/** What a process presents on the raft and rpc ports, and demands of others. A cluster on loopback addresses may have none. */
public sealed interface ClusterCredentials permits ClusterSecret, ClusterTls {}
