package io.muster.core.value.steering;

import io.muster.core.collection.Partitions;
import java.util.List;

/**
 * A group's latest seek, under way or over.
 *
 * <pre>
 * REVOKING --> READING --> COMMITTING --> DONE
 * </pre>
 *
 * Each of the first three can also lead to CANCELLED, and READING and COMMITTING to FAILED. A skip with nothing to do goes from READING to DONE.
 *
 * @param holdId the constraint that pauses the partitions while it runs
 * @param startedAtMillis milliseconds since 1970
 * @param endedAtMillis milliseconds since 1970; 0 while it runs
 * @param moves empty before {@link Stage#COMMITTING}, and never changed from then on
 * @param reason why it was cancelled or failed, or what a skip drops, in sentences for display; empty otherwise
 */
public record Seek(
        SeekRequest request,
        Stage stage,
        long holdId,
        long startedAtMillis,
        long endedAtMillis,
        List<OffsetMove> moves,
        String reason) {

    public Seek {
        moves = List.copyOf(moves);
    }

    /** The stored format uses these names. */
    public enum Stage {
        /** Members still have some of the partitions, and may commit them. */
        REVOKING,
        /** Nobody may commit the partitions. Their offsets are read once earlier commits have finished or are fenced. */
        READING,
        /** The new offsets are decided, and are committed until the broker confirms them. */
        COMMITTING,
        DONE,
        CANCELLED,
        FAILED
    }

    public static Seek started(SeekRequest request, long holdId, long atMillis) {
        return new Seek(request, Stage.REVOKING, holdId, atMillis, 0, List.of(), "");
    }

    public Partitions<String> partitions() {
        return request.partitions();
    }

    public boolean isRunning() {
        return stage == Stage.REVOKING || excludesCommits();
    }

    /** Whether only the seek itself may commit its partitions. */
    public boolean excludesCommits() {
        return stage == Stage.READING || stage == Stage.COMMITTING;
    }

    public Seek forced() {
        return new Seek(request.forced(), stage, holdId, startedAtMillis, endedAtMillis, moves, reason);
    }

    public Seek reading() {
        return new Seek(request, Stage.READING, holdId, startedAtMillis, endedAtMillis, moves, reason);
    }

    public Seek committing(List<OffsetMove> decided, String remark) {
        return new Seek(request, Stage.COMMITTING, holdId, startedAtMillis, endedAtMillis, decided, remark);
    }

    public Seek ended(Stage end, long atMillis, String why) {
        return new Seek(request, end, holdId, startedAtMillis, atMillis, moves, why);
    }
}
