package io.muster.gateway.channel;

import io.muster.support.DaemonThreads;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutorService;

/**
 * Resolves broker host names on dedicated threads, because the JDK blocks for seconds when a name server is silent. Concurrent requests
 * for a name share one look-up. IP addresses resolve immediately. Thread-safe.
 */
public final class HostNames implements AutoCloseable {
    private static final int THREADS = 4;

    private final ExecutorService threads = DaemonThreads.pool("host-names", THREADS);
    private final ConcurrentMap<String, CompletableFuture<List<InetAddress>>> lookups = new ConcurrentHashMap<>();
    private final FailureOrder<InetSocketAddress> failures = new FailureOrder<>();
    private final Lookup lookup;

    /** A look-up that may block. */
    public interface Lookup {
        InetAddress[] all(String host) throws UnknownHostException;
    }

    public HostNames() {
        this(InetAddress::getAllByName);
    }

    public HostNames(Lookup lookup) {
        this.lookup = lookup;
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    /** The addresses of a host, in the order in which to try them; never none. Completes on any thread. */
    public CompletableFuture<List<InetSocketAddress>> find(String host, int port) {
        return find(host)
                .thenApply(addresses -> failures.sort(addresses.stream()
                        .map(address -> new InetSocketAddress(address, port))
                        .toList()));
    }

    /** Moves an address at which no connection could be made behind the host's others. */
    public void onFailure(InetSocketAddress address) {
        failures.onFailure(address);
    }

    private CompletableFuture<List<InetAddress>> find(String host) {
        if (NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host)) {
            return addressOf(host);
        }
        CompletableFuture<List<InetAddress>> found =
                lookups.computeIfAbsent(host, name -> CompletableFuture.supplyAsync(() -> lookUp(name), threads));
        return found.whenComplete((addresses, failure) -> lookups.remove(host, found));
    }

    private static CompletableFuture<List<InetAddress>> addressOf(String literal) {
        try {
            return CompletableFuture.completedFuture(List.of(InetAddress.getByName(literal)));
        } catch (UnknownHostException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private List<InetAddress> lookUp(String host) {
        try {
            return List.of(lookup.all(host));
        } catch (UnknownHostException e) {
            throw new CompletionException(e);
        }
    }
}
