package io.muster.cluster.deploys;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A time in which a pod read a partition, or wrote one of a changelog. It ends at {@link Instant#MAX} while it lasts. */
record Tenure(String partition, String pod, Instant from, Instant to) {
    static List<Tenure> of(String pod, List<Journal.Event> events) {
        List<Tenure> tenures = new ArrayList<>();
        Map<String, Instant> open = new TreeMap<>();
        Instant end = Instant.MAX;
        for (Journal.Event event : events) {
            if (event.kind() == Journal.Kind.OPENED) {
                open.putIfAbsent(event.detail(), event.time());
            } else if (event.kind() == Journal.Kind.CLOSED && open.containsKey(event.detail())) {
                tenures.add(new Tenure(event.detail(), pod, open.remove(event.detail()), event.time()));
            } else if (event.kind() == Journal.Kind.KILLED) {
                end = event.time();
            }
        }
        for (Map.Entry<String, Instant> each : open.entrySet()) {
            tenures.add(new Tenure(each.getKey(), pod, each.getValue(), end));
        }
        return tenures;
    }

    static void assertOneOwnerAtATime(List<Tenure> all) {
        all.stream()
                .sorted(Comparator.comparing(Tenure::from))
                .collect(Collectors.groupingBy(Tenure::partition))
                .forEach((partition, tenures) -> {
                    for (int i = 1; i < tenures.size(); i++) {
                        assertThat(tenures.get(i).from())
                                .as("%s follows %s", tenures.get(i), tenures.get(i - 1))
                                .isAfterOrEqualTo(tenures.get(i - 1).to());
                    }
                });
    }

    boolean lasts() {
        return to.equals(Instant.MAX);
    }
}
