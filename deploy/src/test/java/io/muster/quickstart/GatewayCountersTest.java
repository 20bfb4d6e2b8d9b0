package io.muster.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GatewayCountersTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            requests_total{api_key="PRODUCE",outcome="passed"} 1.0      | true
            requests_total{api_key="FETCH",outcome="failed"} 1.0        | true
            requests_total{api_key="OFFSET_FETCH",outcome="passed"} 1.0 | false
            record_bytes_total{broker="1"} 1.2E7                        | true
            record_bytes_total{broker="1"} 0.0                          | false
            record_bytes_total{broker="0"} 900.0                        | false
            """)
    void showsRecords_onlyForProduceFetchOrTheSecondBroker(String sample, boolean expected) {
        assertThat(new GatewayCounters("muster_gateway_" + sample).showsRecords())
                .isEqualTo(expected);
    }
}
