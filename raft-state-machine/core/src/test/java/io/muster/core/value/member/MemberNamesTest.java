package io.muster.core.value.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class MemberNamesTest {
    @Test
    void streamThread_isNamedWithoutMostOfItsProcessId_andFoundByThatName() {
        MemberOrigin thread =
                member("m", "wordcount-153f6f58-2a1b-4c3d-8e9f-0123456789ab-StreamThread-2-consumer", "/10.0.0.7");

        assertThat(MemberNames.label(thread)).isEqualTo("wordcount-153f6f58-StreamThread-2 (m at 10.0.0.7)");
        assertThat(MemberNames.find(List.of(thread), MemberNames.of(thread))).containsExactly(thread);
    }

    @Test
    void argument_isTheMostReadableNameThatFindsOnlyItsMember() {
        List<MemberOrigin> members = List.of(
                member("m1", "billing", "/a"),
                member("m2", "app", "/a"),
                member("m3", "app", "/b"),
                member("m4", "app", "/b"),
                member("m5", "-v", "/a"));

        assertThat(members.stream().map(member -> MemberNames.argument(members, member)))
                .containsExactly("billing", "app@a", "m3", "m4", "m5");
    }

    private static MemberOrigin member(String id, String clientId, String host) {
        return new MemberOrigin(id, "", "", new ClientInfo(clientId, host));
    }
}
