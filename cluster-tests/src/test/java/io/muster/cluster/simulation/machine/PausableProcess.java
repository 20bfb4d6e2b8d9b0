package io.muster.cluster.simulation.machine;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;

/** Runs the tasks of a process at once, keeps them in order while it is paused, and drops them once it has ended. */
public final class PausableProcess implements Executor {
    private final VirtualTime time;
    private final Deque<Runnable> held = new ArrayDeque<>();
    private long pausedUntil;
    private boolean ended;

    public PausableProcess(VirtualTime time) {
        this.time = time;
    }

    /** As SIGSTOP, and SIGCONT after this time. */
    public void pause(long millis) {
        pausedUntil = Math.max(pausedUntil, time.now() + millis);
        time.after(millis, this::runHeld);
    }

    public void end() {
        ended = true;
    }

    @Override
    public void execute(Runnable task) {
        held.add(task);
        runHeld();
    }

    private void runHeld() {
        while (!ended && time.now() >= pausedUntil && !held.isEmpty()) {
            held.remove().run();
        }
    }
}
