package io.muster.server;

import java.security.Security;

/** Makes the process find a host that has moved. Java remembers an address for 30 s and an unknown name for 10 s, and gRPC adds 30 s. */
public final class DnsCache {
    private static final String SECONDS = "1";

    private DnsCache() {}

    /** Must come before the first look-up. The user's system properties win. */
    public static void shorten() {
        System.getProperties().putIfAbsent("sun.net.inetaddr.ttl", SECONDS);
        System.getProperties().putIfAbsent("networkaddress.cache.ttl", SECONDS); // as a system property, it is gRPC's
        // The JDK's java.security sets this one, which would override the system property.
        Security.setProperty(
                "networkaddress.cache.negative.ttl", System.getProperty("sun.net.inetaddr.negative.ttl", SECONDS));
    }
}
