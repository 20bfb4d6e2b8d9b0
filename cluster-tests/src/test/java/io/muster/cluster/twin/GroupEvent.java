package io.muster.cluster.twin;

/** What happens to a group, each with its chance in a life. They are drawn independently, so they overlap in any way. */
enum GroupEvent {
    START(0.8) {
        @Override
        void draw(Life.Draw draw) {
            draw.twinsAt(draw.time(0, 40_000), "starts a member", Twin::addMember);
        }
    },
    START_AND_STOP(0.4) {
        @Override
        void draw(Life.Draw draw) {
            int start = draw.time(0, 20_000);
            draw.twinsAt(start, "starts a member", Twin::addMember);
            int stop = draw.time(start, draw.client().isStatic() ? LAST_VANISHING_MILLIS : Life.MILLIS);
            draw.twinsAt(stop, "stops a member", Twin::removeMember);
        }
    },
    CRASH(0.25) {
        @Override
        void draw(Life.Draw draw) {
            draw.twinsAt(draw.time(0, LAST_VANISHING_MILLIS), "has a member crash and start again", Twin::crashMember);
        }
    },
    ROLL(0.5) {
        @Override
        void draw(Life.Draw draw) {
            draw.twinsAt(draw.time(), "rolls", Twin::roll);
        }
    },
    REST(1) {
        @Override
        void draw(Life.Draw draw) {
            int length = draw.random().nextInt(5_000, 60_000);
            int end = draw.time(length, Life.MILLIS);
            draw.twinsAt(end - length, "rests for " + length / 1000 + " s", Twin::rest);
            if (draw.client().isConsumer() && draw.random().nextInt(3) == 0) {
                draw.at(end - draw.random().nextInt(1, length), "has its offsets reset", TwinPair::resetOffsets);
            }
            draw.twinsAt(end, "resumes", Twin::resume);
        }
    },
    GROW(0.3) {
        @Override
        void draw(Life.Draw draw) {
            if (draw.client().isConsumer()) {
                draw.at(draw.time(), "has its topic grown", group -> group.onTopics(group.main::grow));
            }
        }
    },
    RECREATE(0.4) {
        @Override
        void draw(Life.Draw draw) {
            if (draw.client().isConsumer()) {
                int time = draw.time(0, 55_000);
                int gap = draw.random().nextBoolean() ? 0 : draw.random().nextInt(10_000);
                draw.at(time, "has its topic deleted", group -> group.onTopics(group.main::delete));
                draw.at(time + gap, "has its topic created again", group -> group.onTopics(group.main::create));
            }
        }
    },
    SUBSCRIBE(0.4) {
        @Override
        void draw(Life.Draw draw) {
            if (draw.client().isConsumer()) {
                int time = draw.time(0, 55_000);
                draw.at(
                        draw.time(0, time + 10_000),
                        "gets an extra topic",
                        group -> group.onTopics(group.extra::create));
                draw.at(time, "subscribes to the extra topic", group -> group.subscribeToExtra(true));
                if (draw.random().nextBoolean()) {
                    draw.at(
                            draw.time(time, Life.MILLIS),
                            "drops the extra topic",
                            group -> group.subscribeToExtra(false));
                }
            }
        }
    };

    /** The session of a member that vanishes by then ends with the life. */
    private static final int LAST_VANISHING_MILLIS = 28_000;

    final double chance;

    GroupEvent(double chance) {
        this.chance = chance;
    }

    abstract void draw(Life.Draw draw);
}
