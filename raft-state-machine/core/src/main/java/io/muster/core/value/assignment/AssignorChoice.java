package io.muster.core.value.assignment;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The assignors of one group type on this node.
 *
 * @param offered those that a group may choose, the default first; not empty
 * @param builtIn a group that has chosen one of these keeps it, even if it is no longer offered
 * @param missing makes, from a name, an assignor that always fails
 */
public record AssignorChoice<A extends Assignor>(List<A> offered, List<A> builtIn, Function<String, A> missing) {
    /** Offers these instead, unless there are none. */
    public AssignorChoice<A> offering(List<Assignor> configured, Class<A> type) {
        return configured.isEmpty()
                ? this
                : new AssignorChoice<>(configured.stream().map(type::cast).toList(), builtIn, missing);
    }

    /** The one that is used when a group chooses none. */
    public A standard() {
        return offered.get(0);
    }

    /** The names that a group may choose. */
    public List<String> names() {
        return offered.stream().map(Assignor::name).toList();
    }

    /** Whether a group may choose this name or alias. */
    public boolean offers(String name) {
        return find(name).filter(offered::contains).isPresent();
    }

    /** Empty if this node cannot run it. */
    public Optional<A> find(String name) {
        return Stream.concat(offered.stream(), builtIn.stream())
                .filter(assignor -> assignor.name().equals(name))
                .findFirst()
                .or(() -> builtIn.stream()
                        .filter(assignor -> assignor.hasAlias(name))
                        .findFirst());
    }

    /** The assignor of a group that has chosen this name. If this node lacks it, the default does not take its place. */
    public A chosen(String name) {
        return find(name).orElseGet(() -> missing.apply(name));
    }
}
