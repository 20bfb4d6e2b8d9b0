package io.muster.cli.groups.topology;

import io.muster.admin.check.DescriptionParser;
import io.muster.admin.check.ProcessorGraph;
import io.muster.cli.client.AdminOptions;
import io.muster.core.limit.ClientLimit;
import io.muster.rpc.proto.AdminWire.DescribedTopologyRequest;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** A file with the text of {@code Topology.describe()}. */
record DescriptionFile(String text, ProcessorGraph graph) {
    /** A file that cannot be used is a usage error. The name {@code -} is standard input. */
    static DescriptionFile read(String name, AdminOptions options) {
        int maxBytes = ClientLimit.TOPOLOGY_DESCRIPTION_BYTES.max();
        try (InputStream in = name.equals("-") ? System.in : new FileInputStream(name)) {
            byte[] bytes = in.readNBytes(maxBytes + 1);
            if (bytes.length > maxBytes) {
                throw options.usageError(name + " has more than " + maxBytes + " bytes. Keep only the topology.");
            }
            // Windows PowerShell redirects output as UTF-16, with a byte order mark.
            boolean isUtf16 = bytes.length > 0 && Byte.toUnsignedInt(bytes[0]) >= 0xFE;
            String text = new String(bytes, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
            return new DescriptionFile(text, DescriptionParser.parse(text));
        } catch (IOException e) {
            throw options.usageError("cannot read " + e.getMessage());
        } catch (IllegalArgumentException e) {
            throw options.usageError(name + ": " + e.getMessage());
        }
    }

    DescribedTopologyRequest request(String groupId) {
        return DescribedTopologyRequest.newBuilder()
                .setGroupId(groupId)
                .setDescription(text)
                .build();
    }
}
