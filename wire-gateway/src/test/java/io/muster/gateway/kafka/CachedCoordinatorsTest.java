package io.muster.gateway.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CachedCoordinatorsTest {
    private static final OptionalLong MOVED = OptionalLong.of(-5);

    private final CachedCoordinators cached = new CachedCoordinators();

    @ParameterizedTest
    @CsvSource({
        "librdkafka, 2.14.1, true",
        "confluent-kafka-python, 2.14.1-rdkafka-2.14.1, true",
        "confluent-kafka-go, 2.3.0, true",
        "apache-kafka-java, 4.4.0, false",
        "'', '', false"
    })
    void move_concernsLibrdkafkaAlone(String name, String version, boolean forgets) {
        // When
        cached.introduced(name, version);

        // Then
        assertThat(cached.mustForget(true, MOVED, 0)).isEqualTo(forgets);
    }

    @Test
    void eachMove_isToldOnceForEachKindOfCoordinator() {
        // Given
        cached.introduced("librdkafka", "2.14.1");
        assertThat(cached.mustForget(true, MOVED, 0)).isTrue();

        // Then
        assertThat(cached.mustForget(true, MOVED, 1)).isFalse();
        assertThat(cached.mustForget(false, MOVED, 1)).isTrue();
        assertThat(cached.mustForget(false, MOVED, 1)).isFalse();
        assertThat(cached.mustForget(true, OptionalLong.of(2), 3)).isTrue();
    }

    @Test
    void client_longAfterAMoveOrWithoutOne_isNotDelayed() {
        // Given
        cached.introduced("librdkafka", "2.14.1");

        // Then
        assertThat(cached.mustForget(true, OptionalLong.empty(), 0)).isFalse();
        assertThat(cached.mustForget(true, MOVED, TimeUnit.MINUTES.toNanos(2))).isFalse();
    }
}
