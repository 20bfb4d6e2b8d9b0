package io.muster.server.monitoring;

import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/** The limits of every HTTP server in this process. The JDK's server has none by default, and reads them once from system properties. */
public final class HttpLimits {
    /** A connection whose response takes longer is closed. */
    public static final int RESPONSE_SECONDS = 60;

    private static final int MAX_REQUESTS = 128;

    private HttpLimits() {}

    /** Keeps the threads of a server few. Further requests wait until one has ended. */
    public static Executor limited(Executor threads) {
        Semaphore free = new Semaphore(MAX_REQUESTS);
        return request -> {
            free.acquireUninterruptibly();
            threads.execute(() -> {
                try {
                    request.run();
                } finally {
                    free.release();
                }
            });
        };
    }

    /** Must come before the first server is created. */
    public static void apply() {
        // The server closes each connection beyond this number, so a burst of consumers' probes must fit.
        System.getProperties().putIfAbsent("jdk.httpserver.maxConnections", "8192");
        System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", "10");
        System.getProperties().putIfAbsent("sun.net.httpserver.maxRspTime", String.valueOf(RESPONSE_SECONDS));
    }
}
