package io.muster.core.limit;

import io.muster.core.limit.PatternReader.Rejection;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/**
 * Checks the structure of an RE2 pattern and counts its steps, in one pass and without recursion. It accepts what RE2/J accepts
 * within the limits, and gives the same error messages as RE2/J, and so as a broker.
 */
final class PatternScan {
    private static final int MAX_REPEAT = 1_000;

    private final PatternReader reader;
    private final StringBuilder withoutCaptures = new StringBuilder();
    private final Set<String> captureNames = new HashSet<>();

    /** The steps so far of each group that encloses the current one. */
    private final Deque<Integer> enclosing = new ArrayDeque<>();

    /** The steps so far of the current group. */
    private int steps;

    /** The steps of what a repeat would apply to; 0 if there is nothing. */
    private int operandSteps;

    private boolean afterRepeat;
    private int copied;

    /**
     * @param size see {@link TopicPattern#size}
     * @param withoutCaptures matches the same names. RE2/J would keep all captures for each step that is active
     */
    record Result(int size, String withoutCaptures) {}

    private PatternScan(String pattern) {
        this.reader = new PatternReader(pattern);
    }

    static Result of(String pattern) throws Rejection {
        Rejection.throwIfPast(ClientLimit.STRING_BYTES, ClientText.utf8Length(pattern));
        return new PatternScan(pattern).scan();
    }

    private Result scan() throws Rejection {
        while (reader.hasMore()) {
            token();
        }
        if (!enclosing.isEmpty()) {
            throw Rejection.invalid("missing closing )");
        }
        add(1L + reader.tableSteps());
        return new Result(steps, withoutCaptures.append(reader.since(copied)).toString());
    }

    private void token() throws Rejection {
        boolean followsRepeat = afterRepeat;
        afterRepeat = false;
        if (reader.skip("(")) {
            open();
        } else if (reader.skip(")")) {
            close();
        } else if (reader.skip("|")) {
            add(2);
            operandSteps = 0;
        } else if (reader.skip("*") || reader.skip("+") || reader.skip("?")) {
            repeat(followsRepeat, operandSteps + 2L);
        } else if (reader.skip("{")) {
            countedRepeat(followsRepeat);
        } else {
            atoms(reader.atoms());
        }
    }

    private void atoms(int count) throws Rejection {
        add(count);
        operandSteps = count > 0 ? 1 : operandSteps;
    }

    private void open() throws Rejection {
        int start = reader.position();
        if (reader.skip("?P<") || reader.skip("?<")) {
            captureName();
            dropCapture(start);
        } else if (!reader.skip("?")) {
            dropCapture(start);
        } else if (!reader.flags()) {
            return;
        }
        enclosing.push(steps);
        Rejection.throwIfPast(ClientLimit.PATTERN_DEPTH, enclosing.size());
        steps = 0;
        operandSteps = 0;
    }

    private void captureName() throws Rejection {
        String name = reader.word();
        if (name.isEmpty() || !reader.skip(">")) {
            throw Rejection.invalid("invalid named capture");
        }
        if (!captureNames.add(name)) {
            throw Rejection.invalid("duplicate capture group name");
        }
    }

    /** @param start the position behind the parenthesis */
    private void dropCapture(int start) {
        withoutCaptures.append(reader.between(copied, start)).append("?:");
        copied = reader.position();
    }

    private void close() throws Rejection {
        if (enclosing.isEmpty()) {
            throw Rejection.invalid("regexp/syntax: internal error");
        }
        operandSteps = steps + 1;
        steps = enclosing.pop();
        add(operandSteps);
    }

    /** A brace that begins no {@code {n}}, {@code {n,}} or {@code {n,m}} stands for itself. */
    private void countedRepeat(boolean followsRepeat) throws Rejection {
        int start = reader.position();
        int min = reader.number();
        int max = reader.skip(",") && !reader.isAt("}") ? reader.number() : min;
        if (min < 0 || max < 0 || !reader.skip("}")) {
            reader.rewindTo(start);
            atoms(1);
            afterRepeat = true; // RE2/J refuses a repeat of this brace.
        } else if (min > max || max > MAX_REPEAT) {
            throw Rejection.invalid("invalid repeat count");
        } else {
            repeat(followsRepeat, Math.max(1, max) * (operandSteps + 1L) + 1);
        }
    }

    private void repeat(boolean followsRepeat, long repeatedSteps) throws Rejection {
        if (followsRepeat) {
            throw Rejection.invalid("invalid nested repetition operator");
        }
        if (operandSteps == 0) {
            throw Rejection.invalid("missing argument to repetition operator");
        }
        reader.skip("?");
        add(repeatedSteps - operandSteps);
        operandSteps = (int) repeatedSteps;
        afterRepeat = true;
    }

    private void add(long more) throws Rejection {
        Rejection.throwIfPast(ClientLimit.PATTERN_SIZE, steps + more);
        steps += (int) more;
    }
}
