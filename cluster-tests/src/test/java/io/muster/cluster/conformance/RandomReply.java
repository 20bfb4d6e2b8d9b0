package io.muster.cluster.conformance;

import java.util.Optional;

/**
 * What a target answered to a random step, and what became of its group.
 *
 * @param intended present if Kafka and Muster must answer this step differently
 */
record RandomReply(AnswerSummary summary, GroupPicture picture, Optional<Intended> intended) {
    /** The answer that each must give. */
    record Intended(AnswerSummary ofKafka, AnswerSummary ofMuster) {}

    RandomReply(AnswerSummary summary, GroupPicture picture) {
        this(summary, picture, Optional.empty());
    }

    /** Whether Kafka gave this reply and Muster the other one, each as intended, and nothing else differs. */
    boolean differsAsIntendedFrom(RandomReply muster) {
        Optional<Intended> given = Optional.of(new Intended(summary, muster.summary));
        return intended.equals(given)
                && muster.intended.equals(given)
                && picture.equals(muster.picture)
                && picture.doubles().isEmpty();
    }
}
