package io.muster.raft;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** A TCP relay for the connections that one node opens to another. It plays a firewall that resets and refuses them. */
public final class RaftLink implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new ArrayList<>();
    private final int targetPort;

    public RaftLink(int targetPort) throws IOException {
        this.targetPort = targetPort;
        inBackground(this::accept);
    }

    public String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                relay(listener.accept());
            } catch (IOException e) {
                // The link was closed, or its target is not up yet.
            }
        }
    }

    private synchronized void relay(Socket from) throws IOException {
        try {
            if (listener.isClosed()) {
                throw new IOException("closed meanwhile");
            }
            Socket to = new Socket(InetAddress.getLoopbackAddress(), targetPort);
            sockets.addAll(List.of(from, to));
            inBackground(() -> copy(from, to));
            inBackground(() -> copy(to, from));
        } catch (IOException e) {
            from.close();
            throw e;
        }
    }

    private static void copy(Socket from, Socket to) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // Either side has ended the connection.
        }
    }

    private static void inBackground(Runnable task) {
        Thread thread = new Thread(task, "raft-link");
        thread.setDaemon(true);
        thread.start();
    }

    /** Ends all connections and refuses new ones. */
    @Override
    public synchronized void close() throws IOException {
        listener.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
