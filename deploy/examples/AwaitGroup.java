import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import java.io.File;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** Waits up to a minute for a group's state: AwaitGroup.java HOST:PORT TLS_DIRECTORY GROUP STATE (docs/admin-api.md). */
public final class AwaitGroup {
    public static void main(String[] args) throws IOException {
        var credentials = TlsChannelCredentials.newBuilder()
                .trustManager(new File(args[1], "ca.crt"))
                .keyManager(new File(args[1], "tls.crt"), new File(args[1], "tls.key"))
                .build();
        ManagedChannel channel = Grpc.newChannelBuilder(args[0], credentials).build();
        try {
            var updates = AdminServiceGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(1, TimeUnit.MINUTES)
                    .watchGroup(GroupRequest.newBuilder().setGroupId(args[2]).build());
            var update = updates.next();
            while (!update.getGroup().getState().equals(args[3])) {
                update = updates.next();
            }
            System.out.println(args[2] + " is " + args[3] + " at epoch " + update.getGroup().getGroupEpoch());
        } finally {
            channel.shutdownNow();
        }
    }
}
