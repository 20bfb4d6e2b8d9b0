package io.muster.cluster.releases;

import com.google.protobuf.Message;
import io.muster.cluster.nodes.PreviousRelease;
import io.muster.rpc.proto.Wire;
import io.muster.session.Reaches;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.util.List;
import java.util.stream.Stream;

/** Another release's codecs for the messages between gateways and nodes. They run from its jars in this JVM. */
final class ReleaseCodecs implements AutoCloseable {
    private final URLClassLoader release;

    ReleaseCodecs(PreviousRelease previous) throws IOException {
        this.release = previous.newClassLoader();
    }

    /** What the release's codec of that name sends for the value that it reads from the message. */
    <M extends Message> M repeat(Class<?> codec, M message) throws Exception {
        Object received = toRelease(message);
        Method decode = inRelease(codec).getMethod("decode", received.getClass());
        Method encode = Stream.of(inRelease(codec).getMethods())
                .filter(method -> method.getName().equals("encode") && method.getReturnType() == received.getClass())
                .findAny()
                .orElseThrow();
        return fromRelease(encode.invoke(null, decode.invoke(null, received)), message);
    }

    /** What the release's node tells the other gateways of this one. */
    Wire.Reach passOn(Wire.Reach reach) throws Exception {
        Method ofAny = inRelease(Reaches.class).getMethod("ofAny", int.class, List.class);
        return fromRelease(ofAny.invoke(null, reach.getGateways(), List.of(toRelease(reach))), reach);
    }

    private Object toRelease(Message message) throws ReflectiveOperationException {
        return inRelease(message.getClass())
                .getMethod("parseFrom", byte[].class)
                .invoke(null, (Object) message.toByteArray());
    }

    @SuppressWarnings("unchecked") // A message's parser makes its own type.
    private static <M extends Message> M fromRelease(Object message, M like) throws Exception {
        byte[] bytes = (byte[]) message.getClass().getMethod("toByteArray").invoke(message);
        return (M) like.getParserForType().parseFrom(bytes);
    }

    private Class<?> inRelease(Class<?> type) throws ClassNotFoundException {
        return release.loadClass(type.getName());
    }

    @Override
    public void close() throws IOException {
        release.close();
    }
}
