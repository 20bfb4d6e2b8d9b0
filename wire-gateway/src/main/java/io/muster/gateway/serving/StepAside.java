package io.muster.gateway.serving;

/** When a gateway leaves one duty to the others, and when it takes it back. The time is counted in ticks of 500 ms. */
final class StepAside {
    /** Gateways notice an outage, and its end, at slightly different times. That must move no client. */
    static final int LEAVE_TICKS = 6;

    /** A link that flaps within 20 s moves no client twice. */
    static final int RETURN_TICKS = 40;

    /** A busy gateway's report can be late, and in an election no gateway has a leader. */
    static final int ALONE_TICKS = 8;

    private boolean aside;

    /** A gateway that is only starting, or the last to see an outage end, need not show that it is stable. */
    private boolean hasServed;

    private int ticks;
    private int aloneTicks;

    /** Returns whether the gateway is aside now. */
    boolean tick(boolean able, boolean anotherIsAble) {
        aloneTicks = anotherIsAble ? 0 : Math.min(ALONE_TICKS, aloneTicks + 1);
        if (aside) {
            ticks = able ? ticks + 1 : 0;
            set(ticks < (hasServed ? RETURN_TICKS : 1) && aloneTicks < ALONE_TICKS);
        } else {
            hasServed = able || (hasServed && aloneTicks < ALONE_TICKS);
            if (able || aloneTicks > 1) {
                ticks = 0;
            } else if (anotherIsAble) {
                ticks++;
            }
            set(ticks >= LEAVE_TICKS);
        }
        return aside;
    }

    /** For evidence that has itself taken time. */
    void leaveNow() {
        set(true);
    }

    private void set(boolean next) {
        if (next != aside) {
            aside = next;
            ticks = 0;
        }
    }
}
