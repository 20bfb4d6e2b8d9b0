package io.muster.core.value.classic;

import java.util.List;

/**
 * What a gateway must know of a group's classic members to let the claim change places with them on the brokers
 * (ADR 15).
 *
 * @param count 0 or more
 * @param protocols the assignors of one of them, which include those that all of them support
 */
public record ClassicMembers(int count, List<String> protocols) {
    /** Of a group without classic members. */
    public static final ClassicMembers NONE = new ClassicMembers(0, List.of());

    public ClassicMembers {
        protocols = List.copyOf(protocols);
    }
}
