package io.muster.core.value.member;

/**
 * Names members by what their process knows of itself. If both parts are given, a member must match both.
 *
 * @param name one of {@link MemberNames}, or the {@code group.instance.id} or {@code client.id} of a Streams instance; may be empty
 * @param host the address that the members connect from, or the host of a Streams instance's {@code application.server}; may be empty
 */
public record MemberSelector(String name, String host) {
    public boolean isEmpty() {
        return name.isEmpty() && host.isEmpty();
    }
}
