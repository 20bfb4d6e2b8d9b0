package io.muster.admin.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.muster.admin.AdminNode;
import io.muster.rpc.proto.AdminWire;
import io.muster.support.ByteSizes;
import java.time.Duration;
import java.util.Iterator;
import org.junit.jupiter.api.Test;

final class BackupCallsTest {
    private static final AdminWire.BackupRequest REQUEST = AdminWire.BackupRequest.getDefaultInstance();

    @Test
    void backup_goesAtTheCallersPace_oneAtATime_andEndsWithItsCaller() throws Exception {
        try (AdminNode node = new AdminNode("a", "a")) {
            // Given a caller that reads one piece
            try (Context.CancellableContext slow = Context.current().withCancellation()) {
                slow.call(() -> node.stub().backup(REQUEST).next());

                // Then
                await().during(Duration.ofMillis(500))
                        .untilAsserted(() ->
                                assertThat(node.backedUpMegabytes.get()).isLessThan(AdminNode.BACKUP_MEGABYTES / 2));
                assertThatThrownBy(() -> node.stub().backup(REQUEST).next())
                        .hasMessageContaining("busy with another backup");
            }

            // When it has gone
            long bytes = await().atMost(Duration.ofSeconds(60))
                    .ignoreException(StatusRuntimeException.class)
                    .until(() -> download(node), read -> true);

            // Then
            assertThat(bytes).isEqualTo(AdminNode.BACKUP_MEGABYTES * ByteSizes.MEGABYTE);
        }
    }

    private static long download(AdminNode node) {
        Iterator<AdminWire.BackupResponse> pieces = node.stub().backup(REQUEST);
        long bytes = 0;
        while (pieces.hasNext()) {
            AdminWire.BackupResponse piece = pieces.next();
            assertThat(piece.getOffset()).isEqualTo(bytes);
            assertThat(piece.getLast()).isEqualTo(!pieces.hasNext());
            bytes += piece.getData().size();
        }
        return bytes;
    }
}
