package io.muster.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * Loopback ports that nobody listens on, below those that the system gives to outgoing connections. A JVM reserves a block of them by
 * listening on its first port, and gives each out once. So no test gets the port of a process that another has killed for the moment.
 * Every other block stays unused: a gateway's default bootstrap port, 1,001 below its base port, falls into one of those.
 */
public final class TestPorts {
    private static final int LOWEST = 20_000;
    private static final int BLOCK_SIZE = 200;
    private static final int BLOCKS = 32;

    private static final List<ServerSocket> RESERVATIONS = new ArrayList<>();
    private static int next;
    private static int end;

    private TestPorts() {}

    public static int findOne() {
        return findRange(1);
    }

    /** Distinct ports. */
    public static List<Integer> find(int count) {
        int first = findRange(count);
        return IntStream.range(first, first + count).boxed().toList();
    }

    /** The first of so many ports in a row, fewer than 200. */
    public static synchronized int findRange(int count) {
        while (true) {
            if (next + count > end) {
                reserveBlock();
            }
            int first = next;
            next += count;
            if (IntStream.range(first, next).allMatch(TestPorts::isFree)) {
                return first;
            }
        }
    }

    private static void reserveBlock() {
        int start = ThreadLocalRandom.current().nextInt(BLOCKS);
        IOException refusal = null;
        for (int i = 0; i < BLOCKS; i++) {
            int first = LOWEST + (start + i) % BLOCKS * 2 * BLOCK_SIZE;
            try {
                RESERVATIONS.add(listen(first));
                next = first + 1;
                end = first + BLOCK_SIZE;
                return;
            } catch (IOException taken) {
                refusal = taken;
            }
        }
        throw new IllegalStateException("no block of ports is free", refusal);
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = listen(port)) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }
}
