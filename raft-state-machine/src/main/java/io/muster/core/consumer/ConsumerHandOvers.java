package io.muster.core.consumer;

import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.state.ClaimRules;
import io.muster.core.state.Derivation;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.TopicInfo;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/** Whether partitions may change hands: nobody else can commit them any more. */
record ConsumerHandOvers(ClaimRules claims) {
    private static final Derivation<Map<String, TopicInfo>, Map<UUID, String>> NAMES =
            new Derivation<>((draft, basis) -> basis.values().stream()
                    .collect(Collectors.toMap(TopicInfo::id, TopicInfo::name, (first, last) -> last)));

    /** The names of the topics in the group's basis, by id. */
    static Map<UUID, String> topicNames(GroupDraft draft) {
        return NAMES.of(draft, draft.group().topicBasis());
    }

    /** Tests, by topic id and partition number, whether this member may take a partition. */
    BiPredicate<UUID, Integer> to(GroupDraft draft, String memberId) {
        Map<UUID, String> names = topicNames(draft);
        return (topicId, partition) -> {
            String name = names.get(topicId);
            return name == null || claims.mayHandOver(draft, new TopicPartition(name, partition), memberId);
        };
    }
}
