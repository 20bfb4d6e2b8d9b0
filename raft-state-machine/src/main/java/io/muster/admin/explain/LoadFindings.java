package io.muster.admin.explain;

import io.muster.rpc.proto.AdminWire.Finding;
import io.muster.rpc.proto.AdminWire.GroupLoad;
import java.util.List;
import java.util.stream.Stream;

/** Adds the advice on a group's load to the findings on its lag. It never warns, because those do. */
final class LoadFindings {
    private LoadFindings() {}

    static List<Finding.Builder> addTo(List<Finding.Builder> ofLag, GroupLoad load) {
        if (load.getAdvice().isEmpty()) {
            return ofLag;
        }
        List<String> overloaded = load.getMembersList().stream()
                .filter(member -> member.getState() == GroupLoad.Member.State.STATE_OVERLOADED)
                .map(GroupLoad.Member::getMemberId)
                .toList();
        Finding.Builder finding = FindingKind.LOAD
                .info(load.getText())
                .setAdvice(load.getAdvice())
                .addAllMemberIds(FindingKind.limited(overloaded));

        return Stream.concat(Stream.of(finding), knowsBetter(load) ? withoutGuesses(ofLag) : ofLag.stream())
                .toList();
    }

    /** Whether the load names overloaded members, so that guesses from the lag would mislead. */
    static boolean knowsBetter(GroupLoad load) {
        return !load.getAdvice().isEmpty()
                && load.getVerdict() != GroupLoad.Verdict.VERDICT_STUCK
                && load.getMembersList().stream()
                        .anyMatch(member -> member.getState() == GroupLoad.Member.State.STATE_OVERLOADED);
    }

    /** Lag alone suggests more members where they would not help. */
    private static Stream<Finding.Builder> withoutGuesses(List<Finding.Builder> ofLag) {
        return ofLag.stream()
                .map(finding -> FindingKind.FALLING_BEHIND.is(finding) || FindingKind.GROUP_LAG.is(finding)
                        ? finding.setAdvice("The finding on the members' load says what would help.")
                        : finding);
    }
}
