package io.muster.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.limit.RefusalCause;
import io.muster.core.value.member.ClientInfo;
import io.muster.session.RefusalTable;
import io.muster.session.RefusalTally;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RefusalFileTest {
    private final long nowMillis = System.currentTimeMillis();

    @Test
    void refusals_surviveARestart_andADamagedEndOfTheFile(@TempDir Path directory) throws IOException {
        // Given
        RefusalTable before = new RefusalTable();
        RefusalFile file = RefusalFile.open(directory, before);
        for (String group : List.of("a", "b")) {
            before.add(RefusalTally.of(
                    new RefusalTally.Key(group, "JoinGroup", "INCONSISTENT_GROUP_PROTOCOL", "gateway"),
                    RefusalTally.Pool.OWNED,
                    new RefusalTally.RefusedClient(
                            new ClientInfo("c", "/h"), "m", RefusalCause.Other.NONE, "why", nowMillis)));
        }
        file.close();
        Files.write(directory.resolve("refusals"), new byte[] {100, 1}, StandardOpenOption.APPEND);

        // When
        RefusalTable after = new RefusalTable();
        RefusalFile.open(directory, after).close();

        // Then
        assertThat(after.all(nowMillis)).hasSize(2).isEqualTo(before.all(nowMillis));
    }
}
