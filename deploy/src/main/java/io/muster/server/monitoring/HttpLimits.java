package io.muster.server.monitoring;

import java.util.Map;

/** The limits of every HTTP server in this process. The JDK's server has none by default, and reads them once from system properties. */
public final class HttpLimits {
    /** A connection whose response takes longer is closed. */
    public static final int RESPONSE_SECONDS = 60;

    private static final Map<String, String> PROPERTIES = Map.of(
            "jdk.httpserver.maxConnections",
            "128",
            "sun.net.httpserver.maxReqTime",
            "10",
            "sun.net.httpserver.maxRspTime",
            String.valueOf(RESPONSE_SECONDS));

    private HttpLimits() {}

    /** Must come before the first server is created. */
    public static void apply() {
        PROPERTIES.forEach(System.getProperties()::putIfAbsent);
    }
}
