package io.muster.admin.check;

import com.google.protobuf.CodedInputStream;
import io.muster.admin.check.ProcessorGraph.Node;
import io.muster.core.value.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the description that a member has pushed. It is stored as Kafka serializes it: version 0 of KIP-1331's TopologyDescription. */
final class PushedDescriptionCodec {
    private PushedDescriptionCodec() {}

    /** Empty if the bytes are no description. */
    static Optional<ProcessorGraph> decode(Bytes description) {
        CodedInputStream in = CodedInputStream.newInstance(description.toArray());
        List<Node> nodes = new ArrayList<>();
        try {
            for (int subtopologies = length(in); subtopologies > 0; subtopologies--) {
                String id = string(in);
                for (int left = length(in); left > 0; left--) {
                    nodes.add(node(id, in));
                }
                skipTaggedFields(in);
            }
            SortedMap<String, String> globalStores = new TreeMap<>();
            for (int left = length(in); left > 0; left--) {
                String topic = String.join(", ", node("", in).reads());
                globalStores.put(String.join(", ", node("", in).stores()), topic);
                skipTaggedFields(in);
            }
            return Optional.of(new ProcessorGraph(nodes, globalStores));
        } catch (IOException malformed) {
            return Optional.empty();
        }
    }

    private static Node node(String subtopologyId, CodedInputStream in) throws IOException {
        String name = string(in);
        in.skipRawBytes(1); // the node's type
        List<String> reads = strings(in);
        String sink = string(in);
        List<String> stores = strings(in);
        List<String> successors = strings(in);
        skipTaggedFields(in);
        return new Node(subtopologyId, name, reads, sink.isEmpty() ? List.of() : List.of(sink), stores, successors);
    }

    private static List<String> strings(CodedInputStream in) throws IOException {
        List<String> strings = new ArrayList<>();
        for (int left = length(in); left > 0; left--) {
            strings.add(string(in));
        }
        return strings;
    }

    private static String string(CodedInputStream in) throws IOException {
        return new String(in.readRawBytes(length(in)), StandardCharsets.UTF_8);
    }

    /** Null counts as empty. */
    private static int length(CodedInputStream in) throws IOException {
        return Math.max(0, in.readRawVarint32() - 1);
    }

    private static void skipTaggedFields(CodedInputStream in) throws IOException {
        for (int left = in.readRawVarint32(); left > 0; left--) {
            var unusedTag = in.readRawVarint32();
            in.skipRawBytes(in.readRawVarint32());
        }
    }
}
