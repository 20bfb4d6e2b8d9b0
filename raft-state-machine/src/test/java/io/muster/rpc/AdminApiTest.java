package io.muster.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.muster.rpc.proto.AdminWire;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Holds admin.proto to 0.7.0 and every later release, and to the table of calls in the docs. */
class AdminApiTest {
    private static final Path PROTO = Path.of("src/main/proto/admin.proto");
    private static final Path RELEASES = Path.of("src/test/resources/admin-api");
    private static final Path PAGE = Path.of("../docs/admin-api.md");
    private static final String MARK =
            "<!-- AdminApiTest writes the rest of this page from admin.proto, with -Dgolden.update=true. Do not edit it. -->\n";

    /** deploy/release.sh copies it into {@link #RELEASES}. */
    private static final Path NEXT_RELEASE = Path.of("target/admin-api.binpb");

    /** What the changelog lists as removed, as patterns of a release's promises. */
    private static final Map<String, List<String>> REMOVED = Map.of(
            "0.7.0.binpb",
            List.of(
                    "rpc AdminService.InspectGroup .*",
                    "(message|field) AdminWire.InspectGroupRequest[ .].*",
                    "field AdminWire.(Group|RemoveMember|TransferLeadership)Request.forwarded .*",
                    "field AdminWire.RaiseFeatureLevelRequest.(forwarded|shard) .*",
                    "field AdminWire.ListGroupsRequest.(local|shard) .*",
                    // Only the answer of InspectGroup used this class.
                    ".*\\bWire\\b.*"));

    @TempDir
    Path scratch;

    static List<String> releases() {
        List<String> files = List.of(RELEASES.toFile().list());
        assertThat(files).containsAll(REMOVED.keySet());
        return files;
    }

    @ParameterizedTest
    @MethodSource("releases")
    void api_keepsThePromisesOfEachRelease(String release) throws Exception {
        FileDescriptorSet next = FileDescriptorSet.newBuilder()
                .addFile(AdminWire.getDescriptor().toProto())
                .build();
        Files.write(NEXT_RELEASE, next.toByteArray());

        Set<String> broken = ApiPromises.broken(read(RELEASES.resolve(release)), AdminWire.getDescriptor());

        for (String removed : REMOVED.getOrDefault(release, List.of())) {
            assertThat(broken.removeIf(promise -> promise.matches(removed)))
                    .as("the exception is still needed: %s", removed)
                    .isTrue();
        }
        assertThat(broken)
                .as("what clients of %s rely on; add to the API instead of changing it", release)
                .isEmpty();
    }

    @Test
    void proto_needsNoOtherFile() {
        assertThat(AdminWire.getDescriptor().getDependencies())
                .as("the distribution has only admin.proto")
                .isEmpty();
    }

    @Test
    void tableOfCalls_isWhatTheProtoSays() throws Exception {
        String written = Files.readString(PAGE);
        String page = written.substring(0, written.indexOf(MARK))
                + MARK
                + ApiReference.of(compile(Files.readString(PROTO)).findServiceByName("AdminService"));
        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(PAGE, page);
        }

        assertThat(PAGE).as("-Dgolden.update=true writes the page again").hasContent(page);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "bool digests = 1;          | bool digests = 999;          | ClusterStatusRequest.digests",
                "bool digests = 1;          | string digests = 1;          | ClusterStatusRequest.digests",
                "bool digests = 1;          | bool hashes = 1;             | ClusterStatusRequest.digests",
                "bool digests = 1;          | repeated bool digests = 1;   | ClusterStatusRequest.digests",
                "bool digests = 1;          | reserved 1;                  | ClusterStatusRequest.digests",
                "optional int32 shard = 1;  | int32 shard = 1;             | TakeSnapshotRequest.shard",
                "STATE_HELD = 2;            | STATE_HELD = 999;            | GroupDetails.Claim.State.STATE_HELD",
                "returns (GroupDetails)     | returns (GroupResponse)      | AdminService.DescribeGroup",
                "rpc DeleteGroup(           | rpc DropGroup(               | AdminService.DeleteGroup",
                "stream WatchGroupResponse  | WatchGroupResponse           | AdminService.WatchGroup"
            })
    void incompatibleChange_isNoticed(String before, String after, String promise) throws Exception {
        FileDescriptor changed = compile(Files.readString(PROTO).replace(before, after));

        assertThat(ApiPromises.broken(AdminWire.getDescriptor(), changed)).anyMatch(line -> line.contains(promise));
    }

    @Test
    void addition_isCompatible() throws Exception {
        String larger = Files.readString(PROTO).replace("bool digests = 1;", "bool digests = 1; bool more = 999;");

        assertThat(ApiPromises.broken(AdminWire.getDescriptor(), compile(larger)))
                .isEmpty();
    }

    @Test
    void reuseOfAReservedNumber_isNoticed() throws Exception {
        String source = Files.readString(PROTO);
        FileDescriptor released =
                compile(source.replace("message GroupResponse {", "message GroupResponse { reserved 99;"));
        FileDescriptor changed =
                compile(source.replace("message GroupResponse {", "message GroupResponse { bool again = 99;"));

        assertThat(ApiPromises.broken(released, changed)).containsExactly("reserved AdminWire.GroupResponse 99");
    }

    /** Runs the protoc that the build has fetched. Generated classes have no comments. */
    private FileDescriptor compile(String source) throws Exception {
        Path proto = Files.writeString(scratch.resolve("admin.proto"), source);
        Path set = scratch.resolve("admin.binpb");
        try (DirectoryStream<Path> found =
                Files.newDirectoryStream(Path.of("messages/target/protoc-plugins"), "protoc-[0-9]*")) {
            run(
                    found.iterator().next().toString(),
                    "-I" + scratch,
                    "--include_source_info",
                    "-o" + set,
                    proto.toString());
        }
        return read(set);
    }

    private static void run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    private static FileDescriptor read(Path set) throws Exception {
        return ApiPromises.link(FileDescriptorSet.parseFrom(Files.readAllBytes(set)));
    }
}
