package io.muster.gateway.connection;

import io.muster.core.value.ClientInfo;
import io.muster.gateway.coordinator.ClientRefusal;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.api.common.GroupErrors;
import io.muster.gateway.kafka.message.KafkaRequest;
import io.muster.session.RefusalTally;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Reports the errors that one client gets in responses about groups. Used on the client's event loop only. */
final class GroupErrorReporter {
    private static final Set<Errors> TRANSIENT = EnumSet.of(
            Errors.NOT_COORDINATOR,
            Errors.COORDINATOR_NOT_AVAILABLE,
            Errors.COORDINATOR_LOAD_IN_PROGRESS,
            Errors.UNSTABLE_OFFSET_COMMIT,
            Errors.REQUEST_TIMED_OUT);

    private final Coordinator coordinator;
    private final String host;
    private final List<GroupErrors.Found> found = new ArrayList<>(0);
    private final GroupErrors errors = new GroupErrors(found::add);

    GroupErrorReporter(Coordinator coordinator, String host) {
        this.coordinator = coordinator;
        this.host = host;
    }

    /** Reports the errors in a response that goes to the client. */
    void onResponse(KafkaRequest request, ApiMessage response) {
        ApiMessage asked = request.decodedBody().orElse(null);
        if (asked != null) {
            errors.find(asked, response);
        }
        if (!found.isEmpty()) {
            found.forEach(each -> report(request, each));
            found.clear();
        }
    }

    private void report(KafkaRequest request, GroupErrors.Found refusal) {
        ClientInfo client = new ClientInfo(Objects.requireNonNullElse(request.clientId(), ""), host);
        coordinator.recordRefusal(new ClientRefusal(
                refusal.groupId(),
                request.api().name,
                refusal.error().name(),
                TRANSIENT.contains(refusal.error()),
                new RefusalTally.RefusedClient(
                        client, refusal.memberId(), refusal.message(), System.currentTimeMillis())));
    }
}
