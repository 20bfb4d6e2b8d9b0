package io.muster.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.rpc.proto.AdminWire.GroupDetails;
import io.muster.rpc.proto.AdminWire.Refusal;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DisturbancesTest {
    private static final Refusal EARLIER = refusal("STALE_MEMBER_EPOCH", 4);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "3 | NOT_COORDINATOR     | 2 | true  | Nobody noticed: 0 rebalances, 0 fenced requests, 0 state changes",
                "4 | NOT_COORDINATOR     | 2 | false | It was noticed: 1 rebalance, 0 fenced requests, 0 state changes",
                "3 | FENCED_MEMBER_EPOCH | 2 | false | It was noticed: 0 rebalances, 1 fenced request, 0 state changes",
                "3 | ILLEGAL_GENERATION  | 2 | false | It was noticed: 0 rebalances, 1 fenced request, 0 state changes",
                "3 | NOT_COORDINATOR     | 4 | false | It was noticed: 0 rebalances, 0 fenced requests, 2 state changes"
            })
    void verdict_followsFromWhatHappenedSinceTheKill(
            int epoch, String newError, int stateChanges, boolean unnoticed, String text) {
        Disturbances before = Disturbances.of(group(3), List.of(EARLIER), 2);

        Disturbances caused = Disturbances.of(group(epoch), List.of(EARLIER, refusal(newError, 1)), stateChanges)
                .since(before);

        assertThat(caused.isNone()).isEqualTo(unnoticed);
        assertThat(caused.text()).startsWith(text);
    }

    private static GroupDetails group(int epoch) {
        return GroupDetails.newBuilder().setGroupEpoch(epoch).build();
    }

    private static Refusal refusal(String error, long count) {
        return Refusal.newBuilder().setError(error).setCount(count).build();
    }
}
