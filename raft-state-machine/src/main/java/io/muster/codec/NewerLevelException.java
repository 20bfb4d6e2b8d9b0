package io.muster.codec;

import io.muster.codec.value.UnknownRecordException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The cluster's feature level is above what this version reads: somebody has tried a downgrade. The message is one line for that person. */
public final class NewerLevelException extends UnknownRecordException {

    public NewerLevelException(int level, int supported) {
        super("the cluster is at feature level " + level + ", and this version reads none above " + supported
                + ". A raised level rules out a downgrade: start the newer version again");
    }

    /** Looks for one among a failure and its causes, because Ratis wraps what a state machine throws. */
    public static Optional<NewerLevelException> in(@Nullable Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(NewerLevelException.class::isInstance)
                .map(NewerLevelException.class::cast)
                .findFirst();
    }
}
