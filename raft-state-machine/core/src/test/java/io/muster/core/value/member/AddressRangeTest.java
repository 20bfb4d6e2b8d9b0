package io.muster.core.value.member;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class AddressRangeTest {
    @ParameterizedTest
    @CsvSource({
        "10.2.0.7, /10.2.0.7, true",
        "10.2.0.7, /10.2.0.70, false",
        "10.2.0.0/16, /10.2.255.1, true",
        "10.2.0.0/15, /10.4.0.1, false",
        "0.0.0.0/0, /192.168.1.1, true",
        "0.0.0.0/0, /0:0:0:0:0:0:0:1, false",
        "::1, /0:0:0:0:0:0:0:1, true",
        "fd00:1::/32, /fd00:1:0:0:0:0:a:b%eth0, true",
        "fd00:1::/32, /fd00:2:0:0:0:0:a:b, false",
        "FD00:0001::/32, /fd00:1:0:0:0:0:a:b, true",
        "010.002.000.007, /10.2.0.7, true",
        "0010.0002.0000.0000/0016, /10.2.0.7, true",
        "１０.２.０.０/１６, /10.2.0.7, true",
        "::ffff:a02:7, /10.2.0.7, false",
        "::ffff:a02:0/112, /0:0:0:0:0:ffff:a02:7, true",
        "::ffff:0:0/8, /0:0:0:0:0:0:0:1, true",
        "10.0.0.0/8, /10.2, false",
        "10.0.0.0/8, '', false"
    })
    void range_containsTheClientsWithItsPrefix(String range, String clientHost, boolean expected) {
        assertThat(AddressRange.parse(range).orElseThrow().contains(clientHost)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "host",
                "10",
                "10.2",
                "10.2.7",
                "10/8",
                "0x0a.2.0.7",
                " 10.2.0.7",
                "10.2.0.256",
                "10.2.0.0/33",
                "10.2.0.0/",
                "10.2.0.0/-1",
                "10.2.0.0/+8",
                "[::1]",
                "fe80::1%1",
                "fe80::1%lo",
                "::ffff:10.2.0.7",
                "::ffff:10.2.0.0/112",
                "::00001",
                "::/129",
                "1::2::3",
                "1:2:3:4::5:6:7:8",
                "fd00"
            })
    void anythingElse_isNoRange(String text) {
        assertThat(AddressRange.parse(text)).isEmpty();
    }
}
