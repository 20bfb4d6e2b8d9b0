package io.muster.gateway.check;

import java.util.List;
import java.util.stream.Stream;

/**
 * What the checks found.
 *
 * @param scratchName of the topic, the group and the transactional id that they used
 * @param findings one per check, and a last one for the clean-up
 */
public record BrokerReport(String clusterId, String scratchName, List<Finding> findings) {
    public BrokerReport {
        findings = List.copyOf(findings);
    }

    /** How a check ended. */
    public enum Verdict {
        OK,
        /** The check could not run, so nothing is known. */
        SKIPPED,
        /** A feature does not work, and offsets are safe. */
        WARNING,
        /** A step of a set-up that has not begun. */
        TO_DO,
        /** Offsets are not safe, or Muster cannot work. */
        PROBLEM
    }

    /** @param advice empty if there is nothing to do */
    public record Finding(String check, Verdict verdict, String summary, String advice) {}

    /** A copy with more findings at its end. */
    public BrokerReport and(List<Finding> more) {
        return new BrokerReport(
                clusterId,
                scratchName,
                Stream.concat(findings.stream(), more.stream()).toList());
    }

    /** The number of findings with this verdict. */
    public long count(Verdict verdict) {
        return findings.stream().filter(finding -> finding.verdict() == verdict).count();
    }
}
