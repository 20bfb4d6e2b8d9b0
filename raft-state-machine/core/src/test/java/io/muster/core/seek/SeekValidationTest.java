package io.muster.core.seek;

import static io.muster.core.value.steering.SeekRequest.MAX_ID_LENGTH;
import static io.muster.core.value.steering.SeekRequest.MAX_NAME_LENGTH;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.GroupStory;
import io.muster.core.collection.Partitions;
import io.muster.core.consumer.ConsumerStoryScript;
import io.muster.core.message.OperatorCommand;
import io.muster.core.message.Response;
import io.muster.core.value.steering.SeekGuard;
import io.muster.core.value.steering.SeekGuard.ExpectedOffset;
import io.muster.core.value.steering.SeekPosition;
import io.muster.core.value.steering.SeekRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Requests that the notation of the golden scenarios cannot express. */
class SeekValidationTest {
    private static final Partitions<String> ONE = Partitions.of("foo", 0);

    @Test
    void skip_namesExactlyOnePartition() {
        assertRefused(skip("s", Partitions.none(), "ops"), "needs a partition");
        assertRefused(skip("s", Partitions.of("foo", 0, 1), "ops"), "names one partition");
    }

    @Test
    void expectedOffsets_nameThePartitionsOfTheSeek() {
        assertRefused(skip("s", ONE, "ops", new ExpectedOffset("foo", 1, 10)), "each partition of the seek once");
    }

    @Test
    void idAndName_areLimited() {
        String id = "i".repeat(MAX_ID_LENGTH);
        String name = "n".repeat(MAX_NAME_LENGTH);

        assertThat(skip(id, ONE, name)).isEqualTo(new Response.Done());
        assertRefused(skip(id + "i", ONE, name), "The id of a seek");
        assertRefused(skip(id, ONE, name + "n"), "The name of who asks");
    }

    private static void assertRefused(Response response, String reason) {
        assertThat(response)
                .isInstanceOfSatisfying(
                        Response.Refused.class,
                        refused -> assertThat(refused.message()).contains(reason));
    }

    private static Response skip(String id, Partitions<String> partitions, String setBy, ExpectedOffset... expected) {
        ConsumerStoryScript script = new ConsumerStoryScript();
        script.play("> topics foo=2\n> join m1 topics=foo");
        SeekPosition position = new SeekPosition(SeekPosition.Kind.SKIP, 10);
        SeekRequest request =
                new SeekRequest(id, partitions, position, false, setBy, "", new SeekGuard(List.of(expected), 0), 0);
        return script.story()
                .decide(List.of(new OperatorCommand.StartSeek(GroupStory.GROUP, request)))
                .get(0)
                .decision()
                .replies()
                .get(0)
                .response();
    }
}
