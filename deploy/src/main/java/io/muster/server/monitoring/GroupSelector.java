package io.muster.server.monitoring;

import com.google.re2j.Pattern;
import io.muster.rpc.proto.AdminWire.GroupListing;
import io.muster.support.Printable;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Chooses the groups that get metrics of their own. Clients choose the ids, so their number and length are bounded. */
public final class GroupSelector {
    /** Each of a group's series repeats its id. */
    static final int MAX_ID_LENGTH = 255;

    /** Unhealthy groups come first, so that the bound hides no alert. The rest keep their places from scrape to scrape. */
    private static final Comparator<GroupListing> PRIORITY = Comparator.comparing(
                    (GroupListing group) -> !GroupSymptom.anyIn(group))
            .thenComparing(group -> group.getMembers() == 0)
            .thenComparing(GroupListing::getGroupId);

    private final Optional<Pattern> pattern;
    private final int maxGroups;

    /** @param omitted how many groups match the pattern and are left out */
    record Selection(List<GroupListing> groups, int omitted) {}

    /** @param pattern in RE2's syntax, for the whole id; empty for no group */
    public GroupSelector(String pattern, int maxGroups) {
        this.pattern = Optional.of(pattern).filter(text -> !text.isEmpty()).map(Pattern::compile);
        this.maxGroups = maxGroups;
    }

    Selection select(List<GroupListing> sampled) {
        // A series that appears twice would fail the whole scrape.
        Set<String> seen = new HashSet<>();
        List<GroupListing> matching = sampled.stream()
                .filter(group -> matches(group.getGroupId()) && seen.add(group.getGroupId()))
                .toList();
        List<GroupListing> chosen = matching.stream()
                .filter(group -> fitsLabel(group.getGroupId()))
                .sorted(PRIORITY)
                .limit(maxGroups)
                .toList();
        return new Selection(chosen, matching.size() - chosen.size());
    }

    private boolean matches(String groupId) {
        return pattern.isPresent() && pattern.get().matches(groupId);
    }

    private static boolean fitsLabel(String groupId) {
        return groupId.length() <= MAX_ID_LENGTH && Printable.line(groupId).equals(groupId);
    }
}
