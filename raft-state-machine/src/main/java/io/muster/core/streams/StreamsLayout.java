package io.muster.core.streams;

import io.muster.core.load.Layout;
import io.muster.core.state.GroupDraft;
import java.util.List;

/** A Streams group as assignment by load sees it. */
final class StreamsLayout {
    private StreamsLayout() {}

    static Layout of(GroupDraft draft) {
        return new Layout(List.of(), List.of(), Layout.Fit.ANY, "the group's topics are not ready");
    }
}
