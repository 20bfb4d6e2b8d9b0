package io.muster.core.seek;

import io.muster.core.limit.ClientText;
import io.muster.core.state.HistoryMessages;
import io.muster.core.value.steering.OffsetMove;
import io.muster.core.value.steering.Seek;
import io.muster.core.value.steering.SeekRequest;
import java.util.ArrayList;
import java.util.List;

/** Describes a seek for the history and for operators. */
public final class SeekMessages {
    private SeekMessages() {}

    /** As in {@code orders-3 by 1}. */
    public static String of(SeekRequest request) {
        return names(request) + " " + request.position().text();
    }

    static String ofStart(SeekRequest request) {
        return of(request)
                + (request.setBy().isEmpty() ? "" : ", asked by " + request.setBy())
                + (request.note().isEmpty() ? "" : ": " + request.note());
    }

    static String ofForce(SeekRequest request) {
        return "a forced seek of " + names(request) + " did not wait any longer";
    }

    static String ofCancellation(String setBy) {
        return "It was cancelled"
                + (setBy.isEmpty() ? "." : " by " + ClientText.truncate(setBy, SeekRequest.MAX_NAME_LENGTH) + ".");
    }

    /** What a seek that is over has done to the offsets. */
    public static String ofEnd(Seek seek) {
        String moves = HistoryMessages.abbreviated(
                seek.moves().stream().map(OffsetMove::text).toList());
        if (seek.stage() == Seek.Stage.DONE && !seek.moves().isEmpty()) {
            return "moved " + moves + (seek.reason().isEmpty() ? "" : ". " + seek.reason());
        }
        return (seek.moves().isEmpty() ? "changed no offset" : "may have moved " + moves) + ". " + seek.reason();
    }

    private static String names(SeekRequest request) {
        List<String> names = new ArrayList<>();
        request.partitions().forEach((topic, number) -> names.add(topic + "-" + number));
        return HistoryMessages.abbreviated(names);
    }
}
