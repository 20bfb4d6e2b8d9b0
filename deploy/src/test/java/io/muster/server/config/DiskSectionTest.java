package io.muster.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.capacity.DiskLimits;
import io.muster.server.config.yaml.InvalidConfigException;
import io.muster.support.ByteSizes;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskSectionTest {
    @TempDir
    private Path directory;

    @Test
    void read_ofOneWatermark_movesTheDefaultsOutOfItsWay() throws Exception {
        long fiveGigabytes = 5120 * ByteSizes.MEGABYTE;

        assertThat(read("{warnBelowMegabytes: 0, logMegabytes: 5120}"))
                .isEqualTo(new DiskLimits(0, 0, 0, fiveGigabytes));
        assertThat(read("{stopBelowMegabytes: 5120, logMegabytes: 5120}"))
                .isEqualTo(new DiskLimits(fiveGigabytes, fiveGigabytes, fiveGigabytes, fiveGigabytes));
    }

    @Test
    void read_ofWatermarksInTheWrongOrder_isRefused() {
        assertThatThrownBy(() -> read("{warnBelowMegabytes: 10, stopBelowMegabytes: 20}"))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining("disk.warnBelowMegabytes must be at least");
    }

    private DiskLimits read(String disk) throws Exception {
        return ConfigFile.read(Files.writeString(directory.resolve("muster.yaml"), """
                cluster: {name: test}
                node: {id: a, roles: [coordinator], dataDirectory: '%s'}
                nodes: [{id: a, raft: 'localhost:7071', rpc: 'localhost:7070'}]
                disk: %s
                """.formatted(directory, disk)))
                .disk();
    }
}
