package io.muster.core.value.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.value.history.HistoryDetail.Held;
import io.muster.core.value.history.HistoryDetail.Kind;
import io.muster.core.value.history.HistoryDetail.Who;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.member.ClientInfo;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OldHistorySentencesTest {
    private static final Held HELD = new Held(70_000, "foo-0, foo-1");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "app",
                "",
                "team: app",
                "a at /b: c",
                "a, client b",
                "a\nb",
                "a: held the rebalance up for 99999 ms with b"
            })
    void sentence_givesItsFieldsBack_whateverTheClientId(String clientId) {
        for (String instanceId : List.of("", "pod: 1")) {
            for (String host : List.of("/10.0.0.7", "/0:0:0:0:0:0:0:1")) {
                Who who = new Who(instanceId, Optional.of(new ClientInfo(clientId, host)));
                check(Reason.JOINED, HistoryDetail.of("").with(who));
                check(Reason.JOINED, HistoryDetail.of(Kind.FOUNDED_GROUP).with(who));
                check(Reason.JOINED, HistoryDetail.of(Kind.JOINED_EMPTY_GROUP).with(who));
                check(Reason.LEFT, HistoryDetail.of("").with(who).with(HELD).withOthers(2));
                check(Reason.FENCED, HistoryDetail.of("lost at noon: why").with(who));
                check(
                        Reason.SESSION_EXPIRED,
                        HistoryDetail.of(Kind.STAYED_AWAY).with(who).with(HELD));
                check(
                        Reason.SESSION_EXPIRED,
                        HistoryDetail.of(Kind.GRACE_TIME_OVER, 0, "5 s")
                                .with(who)
                                .withOthers(11));
                check(
                        Reason.REVOCATION_TIMED_OUT,
                        HistoryDetail.of(Kind.REBALANCE_TIMEOUT_OVER, 300_000, "no JoinGroup")
                                .with(who));
            }
        }
    }

    @Test
    void notesOfMembers_areRead_andOtherTextsAreNot() {
        check(Reason.MEMBER_CHANGED, HistoryDetail.of(Kind.SHUTDOWN_REQUESTED));
        check(Reason.MEMBER_CHANGED, HistoryDetail.of(Kind.SHUTDOWN_OVER));
        check(Reason.MEMBER_CHANGED, HistoryDetail.of("").with(HELD).with(new Who("pod: 1", Optional.empty())));
        check(Reason.FROZEN, HistoryDetail.of("client a at /b: founds the group"));
    }

    private static void check(Reason reason, HistoryDetail detail) {
        assertThat(new HistoryEntry(1, 0, 1, reason, "m", detail.sentence()).facts())
                .isEqualTo(detail);
    }
}
