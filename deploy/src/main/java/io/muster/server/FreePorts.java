package io.muster.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Finds loopback ports that nobody listens on. */
public final class FreePorts {
    private static final int MAX_STEPS = 100;

    private FreePorts() {}

    /** The first port, counting up in steps, for which all the ports that follow from it are free. */
    public static int firstFrom(int usual, int step, IntFunction<IntStream> needed) throws IOException {
        return IntStream.iterate(usual, port -> port + step)
                .limit(MAX_STEPS)
                .filter(port -> needed.apply(port).allMatch(FreePorts::isFree))
                .findFirst()
                .orElseThrow(() -> new IOException("there are no free ports from " + usual + " on"));
    }

    /** Distinct free ports; another process may still take one before it is used. */
    public static List<Integer> find(int count) throws IOException {
        List<ServerSocket> held = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                held.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            }
            return held.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (ServerSocket socket : held) {
                socket.close();
            }
        }
    }

    /** Whether a loopback port accepts a connection. Unlike {@link #isFree}, this cannot take the port from a process that is starting. */
    public static boolean accepts(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether nobody listens on a loopback port. */
    public static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}
