package io.muster.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.muster.rpc.proto.AdminWire;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Holds admin.proto to the last release and to its reference page. */
class AdminApiTest {
    private static final Path PROTO = Path.of("src/main/proto/admin.proto");
    private static final Path RELEASED = Path.of("src/test/resources/admin-api/released.binpb");
    private static final Path PAGE = Path.of("../docs/admin-api.md");
    private static final String MARK =
            "<!-- AdminApiTest writes the rest of this page from admin.proto, with -Dgolden.update=true. Do not edit it. -->\n";

    /** deploy/release.sh copies it over {@link #RELEASED}. */
    private static final Path NEXT_RELEASE = Path.of("target/admin-api.binpb");

    @TempDir
    Path scratch;

    @Test
    void api_keepsThePromisesOfTheLastRelease() throws IOException {
        FileDescriptorProto current = AdminWire.getDescriptor().toProto();
        Files.write(
                NEXT_RELEASE,
                FileDescriptorSet.newBuilder().addFile(current).build().toByteArray());

        assertThat(ApiPromises.broken(read(RELEASED), current))
                .as("what clients of the last release rely on; add to the API instead of changing it")
                .isEmpty();
    }

    @Test
    void referencePage_isWhatTheProtoSays() throws Exception {
        String written = Files.readString(PAGE);
        String page =
                written.substring(0, written.indexOf(MARK)) + MARK + ApiReference.of(compile(Files.readString(PROTO)));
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
                "reserved 1, 2;             | bool again = 1; reserved 2;  | reserved ListGroupsRequest 1",
                "STATE_HELD = 2;            | STATE_HELD = 999;            | GroupDetails.Claim.State.STATE_HELD",
                "rpc DeleteGroup(           | rpc DropGroup(               | AdminService.DeleteGroup",
                "stream WatchGroupResponse  | WatchGroupResponse           | AdminService.WatchGroup"
            })
    void incompatibleChange_isNoticed(String before, String after, String promise) throws Exception {
        FileDescriptorProto current = AdminWire.getDescriptor().toProto();
        FileDescriptorProto changed = compile(Files.readString(PROTO).replace(before, after));

        assertThat(ApiPromises.broken(current, changed)).anyMatch(line -> line.contains(promise));
    }

    @Test
    void addition_isCompatible() throws Exception {
        String larger = Files.readString(PROTO).replace("bool digests = 1;", "bool digests = 1; bool more = 999;");

        assertThat(ApiPromises.broken(AdminWire.getDescriptor().toProto(), compile(larger)))
                .isEmpty();
    }

    /** Runs the protoc that the build has fetched. Generated classes have no comments. */
    private FileDescriptorProto compile(String source) throws IOException, InterruptedException {
        Path proto = Files.writeString(scratch.resolve("admin.proto"), source);
        Path set = scratch.resolve("admin.binpb");
        try (DirectoryStream<Path> found =
                Files.newDirectoryStream(Path.of("target/protoc-plugins"), "protoc-[0-9]*")) {
            Process protoc = new ProcessBuilder(
                            found.iterator().next().toString(),
                            "-I" + scratch,
                            "--include_source_info",
                            "-o" + set,
                            proto.toString())
                    .redirectErrorStream(true)
                    .start();
            String said = new String(protoc.getInputStream().readAllBytes(), UTF_8);
            assertThat(protoc.waitFor()).as(said).isZero();
        }
        return read(set);
    }

    private static FileDescriptorProto read(Path set) throws IOException {
        return FileDescriptorSet.parseFrom(Files.readAllBytes(set)).getFile(0);
    }
}
