package io.muster.server.monitoring;

/** The limits of every HTTP server in this process. The JDK's server has none by default, and reads them once from system properties. */
public final class HttpLimits {
    /** A connection whose response takes longer is closed. */
    public static final int RESPONSE_SECONDS = 60;

    private HttpLimits() {}

    /** Must come before the first server is created. */
    public static void apply() {
        System.getProperties().putIfAbsent("jdk.httpserver.maxConnections", "128");
        System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", "10");
        System.getProperties().putIfAbsent("sun.net.httpserver.maxRspTime", String.valueOf(RESPONSE_SECONDS));
    }
}
