package io.muster.core.collection;

import java.util.AbstractSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An immutable set of names in their natural order, whose versions share their structure. Changing it, and finding out what changed,
 * costs O(log n) per name. So a group that adds one topic to a shard's watch does not pay for the topics of all others.
 */
public final class NameSet extends AbstractSet<String> {
    public static final NameSet EMPTY = new NameSet(PersistentMap.empty());

    private final PersistentMap<String, Boolean> names;

    private NameSet(PersistentMap<String, Boolean> names) {
        this.names = names;
    }

    /** The same instance if it is a {@code NameSet} already. */
    public static NameSet copyOf(Collection<String> names) {
        return names instanceof NameSet same ? same : EMPTY.with(names);
    }

    public NameSet with(Collection<String> added) {
        return new NameSet(names.changed(sorted(added), (name, before) -> true));
    }

    public NameSet without(Collection<String> removed) {
        return new NameSet(names.changed(sorted(removed), (name, before) -> null));
    }

    private static List<String> sorted(Collection<String> names) {
        return names.stream().sorted().distinct().toList();
    }

    /** The names that the other set lacks, in their order. */
    public List<String> notIn(NameSet other) {
        return names.keysNotIn(other.names);
    }

    @Override
    public boolean contains(@Nullable Object name) {
        return name instanceof String some && names.containsKey(some);
    }

    @Override
    public int size() {
        return names.size();
    }

    @Override
    public Iterator<String> iterator() {
        return Collections.unmodifiableList(names.keys()).iterator();
    }
}
