package io.muster.admin.nodes;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.muster.admin.call.AdminErrors;
import io.muster.admin.call.LocalNode;
import io.muster.rpc.proto.AdminWire;
import io.muster.support.ByteSizes;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Streams backups, one at a time, as fast as the caller reads them. */
public final class BackupCalls {
    private static final Logger LOG = LoggerFactory.getLogger(BackupCalls.class);

    private static final int CHUNK_BYTES = 256 * 1024;

    /** A backup pins files on the disk and keeps others out, so a caller that does not read loses it. */
    private static final long STALL_SECONDS = 60;

    private final LocalNode node;
    private final AtomicBoolean busy = new AtomicBoolean();
    private final Executor thread;

    public BackupCalls(LocalNode node, Executor thread) {
        this.node = node;
        this.thread = thread;
    }

    /** Returns at once. */
    public void start(AdminWire.BackupRequest request, ServerCallStreamObserver<AdminWire.BackupResponse> call) {
        ChunkStream chunks = new ChunkStream(call);
        if (!busy.compareAndSet(false, true)) {
            throw Status.UNAVAILABLE
                    .withDescription("the node is busy with another backup")
                    .asRuntimeException();
        }
        thread.execute(() -> {
            try {
                write(request, chunks);
                chunks.send(true);
                call.onCompleted();
                LOG.atInfo().addKeyValue("size", ByteSizes.text(chunks.offset)).log("a backup was sent");
            } catch (LocalNode.NotUpToDateException e) {
                call.onError(AdminErrors.errorOf(
                        Status.UNAVAILABLE.withDescription(e.getMessage()).asRuntimeException()));
            } catch (IOException | RuntimeException e) {
                LOG.atLevel(call.isCancelled() ? Level.INFO : Level.WARN)
                        .addKeyValue("reason", e.toString())
                        .log("a backup was not completed");
                call.onError(AdminErrors.errorOf(Status.ABORTED
                        .withDescription("the backup failed on the node: " + e.getMessage())
                        .asRuntimeException()));
            }
        });
    }

    /** The next backup may begin before the caller learns that this one has ended. */
    private void write(AdminWire.BackupRequest request, ChunkStream chunks) throws IOException {
        try {
            node.backup(request.getAllowStale(), chunks);
        } finally {
            busy.set(false);
        }
    }

    /** Cuts the file into messages, and blocks while the caller's window is full. */
    private static final class ChunkStream extends OutputStream {
        private final ServerCallStreamObserver<AdminWire.BackupResponse> call;
        private final Semaphore wakeUps = new Semaphore(0);
        private final ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
        private long offset;

        ChunkStream(ServerCallStreamObserver<AdminWire.BackupResponse> call) {
            this.call = call;
            call.setOnReadyHandler(wakeUps::release);
            call.setOnCancelHandler(wakeUps::release);
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            int done = 0;
            while (done < length) {
                int step = Math.min(length - done, chunk.remaining());
                chunk.put(bytes, from + done, step);
                done += step;
                if (!chunk.hasRemaining()) {
                    send(false);
                }
            }
        }

        @Override
        public void flush() throws IOException {
            send(false);
        }

        void send(boolean last) throws IOException {
            awaitReady();
            ByteString data = ByteString.copyFrom(chunk.flip());
            chunk.clear();
            call.onNext(AdminWire.BackupResponse.newBuilder()
                    .setOffset(offset)
                    .setData(data)
                    .setLast(last)
                    .build());
            offset += data.size();
        }

        private void awaitReady() throws IOException {
            try {
                while (!call.isCancelled() && !call.isReady()) {
                    if (!wakeUps.tryAcquire(STALL_SECONDS, TimeUnit.SECONDS)) {
                        throw new IOException("the caller has read nothing for " + STALL_SECONDS + " s");
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the node stops");
            }
            if (call.isCancelled()) {
                throw new IOException("the caller has gone");
            }
        }
    }
}
