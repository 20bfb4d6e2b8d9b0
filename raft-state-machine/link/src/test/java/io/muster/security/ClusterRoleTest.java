package io.muster.security;

import static org.assertj.core.api.Assertions.assertThat;

import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterRoleTest {
    @Test
    void of_findsTheRoleAmongOtherUnits() {
        assertThat(ClusterRole.of(new X500Principal("CN=a,OU=streaming,OU=muster-read,O=b")))
                .contains(ClusterRole.READ);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "CN=muster-node", "CN=\"a,OU=muster-node\"", "OU=node", "OU=muster-read,OU=muster-node"})
    void of_withoutExactlyOneRole_isEmpty(String subject) {
        assertThat(ClusterRole.of(new X500Principal(subject))).isEmpty();
    }
}
