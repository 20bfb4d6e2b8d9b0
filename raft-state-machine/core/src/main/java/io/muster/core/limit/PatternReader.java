package io.muster.core.limit;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Reads and checks the parts of an RE2 pattern that do not nest: characters, escapes, classes, numbers and flags. */
final class PatternReader {
    /** A class such as {@code \pL} has hundreds of ranges. It is built once, however often it is repeated. */
    private static final int UNICODE_CLASS_STEPS = 200;

    /** RE2/J folds a range character by character, and never ends for some characters, such as U+1C80. No topic name has them. */
    private static final int MAX_FOLDED = 0xFF;

    private static final int MAX_NUMBER_DIGITS = 8;
    private static final String BAD_ESCAPE = "invalid escape sequence";
    private static final String BAD_RANGE = "invalid character class range";

    private final String pattern;
    private final int lastPosixEnd;
    private final Set<String> knownClasses = new HashSet<>();
    private int position;
    private int tableSteps;

    /** Whether any flag so far has named case folding, whatever its scope. */
    private boolean mayFold;

    /** Ends the reading of a pattern that is invalid or past a limit. */
    static final class Rejection extends Exception {
        private static final long serialVersionUID = 1L;

        private final transient RefusalReason reason;

        private Rejection(RefusalReason reason) {
            super(reason.message(), null, false, false);
            this.reason = reason;
        }

        static Rejection invalid(String description) {
            return new Rejection(RefusalReason.of("is not a valid regular expression: " + description + "."));
        }

        static void throwIfPast(ClientLimit limit, long count) throws Rejection {
            Optional<String> refusal = limit.refusal(count);
            if (refusal.isPresent()) {
                throw new Rejection(limit.withMessage("is too large. " + refusal.get()));
            }
        }

        /** Its message continues a sentence whose subject is the pattern. */
        RefusalReason reason() {
            return reason;
        }
    }

    PatternReader(String pattern) {
        this.pattern = pattern;
        this.lastPosixEnd = pattern.lastIndexOf(":]");
    }

    boolean hasMore() {
        return position < pattern.length();
    }

    boolean isAt(String text) {
        return pattern.startsWith(text, position);
    }

    /** Passes the text if it comes next; returns whether it did. */
    boolean skip(String text) {
        boolean found = isAt(text);
        position += found ? text.length() : 0;
        return found;
    }

    int position() {
        return position;
    }

    void rewindTo(int earlier) {
        position = earlier;
    }

    String between(int start, int end) {
        return pattern.substring(start, end);
    }

    String since(int start) {
        return between(start, position);
    }

    /** What the Unicode classes so far cost besides their own step. */
    int tableSteps() {
        return tableSteps;
    }

    /** Reads a character, an escape, a class or a quotation; returns the number of steps. */
    int atoms() throws Rejection {
        if (skip("\\Q")) {
            return quotation();
        }
        if (skip("[")) {
            bracketedClass();
        } else if (!(skip("\\A") || skip("\\z") || skip("\\b") || skip("\\B") || escapedClass())) {
            character();
        }
        return 1;
    }

    /** Reads the ASCII letters, digits and underscores that come next. */
    String word() {
        int start = position;
        while (isAt("_") || isAlphanumeric(peek())) {
            position++;
        }
        return since(start);
    }

    /** Reads a decimal number; -1 if there is none or it has a leading zero. */
    int number() {
        int start = position;
        while (digit(peek(), 10) >= 0) {
            position++;
        }
        int digits = position - start;
        if (digits == 0 || (digits > 1 && pattern.charAt(start) == '0')) {
            return -1;
        }
        return digits > MAX_NUMBER_DIGITS ? Integer.MAX_VALUE : Integer.parseInt(since(start));
    }

    /** Reads what follows {@code (?}; returns whether it opens a group, as {@code (?i:} does and {@code (?i)} does not. */
    boolean flags() throws Rejection {
        mayFold |= flagLetters().contains("i");
        if (!skip("-") || !flagLetters().isEmpty()) {
            if (skip(":")) {
                return true;
            } else if (skip(")")) {
                return false;
            }
        }
        throw Rejection.invalid("invalid or unsupported Perl syntax");
    }

    private String flagLetters() {
        int start = position;
        while ("imsU".indexOf(peek()) >= 0) {
            position++;
        }
        return since(start);
    }

    private int quotation() throws Rejection {
        int count = 0;
        for (; hasMore() && !skip("\\E"); count++) {
            foldable(next());
        }
        return count;
    }

    private void bracketedClass() throws Rejection {
        skip("^");
        do {
            if (!posixClass() && !escapedClass()) {
                range();
            }
        } while (!skip("]"));
    }

    private void range() throws Rejection {
        int low = classCharacter();
        if (!isAt("-]") && skip("-") && classCharacter() < low) {
            throw Rejection.invalid(BAD_RANGE);
        }
    }

    private int classCharacter() throws Rejection {
        if (!hasMore()) {
            throw Rejection.invalid("missing closing ]");
        }
        return character();
    }

    private boolean posixClass() throws Rejection {
        if (!isAt("[:") || lastPosixEnd < position) {
            return false;
        }
        int start = position;
        position = pattern.indexOf(":]", start) + 2;
        requireClass(start);
        return true;
    }

    private boolean escapedClass() throws Rejection {
        int start = position;
        if (!skip("\\p") && !skip("\\P")) {
            return skip("\\d") || skip("\\D") || skip("\\s") || skip("\\S") || skip("\\w") || skip("\\W");
        }
        int first = next();
        int end = first == '{' ? pattern.indexOf('}', position) + 1 : position;
        if (first < 0 || end == 0) {
            throw Rejection.invalid(BAD_RANGE);
        }
        position = end;
        tableSteps += UNICODE_CLASS_STEPS;
        Rejection.throwIfPast(ClientLimit.PATTERN_SIZE, tableSteps);
        requireClass(start);
        return true;
    }

    /** Only RE2/J knows the names of its classes. It stops at an unknown name, so that this is cheap. */
    private void requireClass(int start) throws Rejection {
        String named = since(start);
        try {
            if (knownClasses.add(named)) {
                Pattern.compile("[" + named + "]");
            }
        } catch (PatternSyntaxException unknown) {
            throw Rejection.invalid(BAD_RANGE);
        }
    }

    private int character() throws Rejection {
        return foldable(skip("\\") ? escaped() : next());
    }

    private int foldable(int character) throws Rejection {
        if (mayFold && character > MAX_FOLDED) {
            throw new Rejection(
                    RefusalReason.of("ignores case and has a character above U+00FF, which no topic name has."));
        }
        return character;
    }

    private int escaped() throws Rejection {
        if (!hasMore()) {
            throw Rejection.invalid("trailing backslash at end of expression");
        }
        int letter = next();
        int control = "afnrtv".indexOf(letter);
        if (control >= 0) {
            return "\007\f\n\r\t\013".charAt(control);
        } else if (letter == 'x') {
            return skip("{") ? bracedHexadecimal() : 16 * hexadecimalDigit() + hexadecimalDigit();
        } else if (letter == '0' || (digit(letter, 8) >= 0 && digit(peek(), 8) >= 0)) {
            return octal(letter - '0');
        } else if (isAlphanumeric(letter)) {
            throw Rejection.invalid(BAD_ESCAPE);
        }
        return letter;
    }

    private int octal(int firstDigit) {
        int value = firstDigit;
        for (int digits = 1; digits < 3 && digit(peek(), 8) >= 0; digits++) {
            value = 8 * value + digit(next(), 8);
        }
        return value;
    }

    private int bracedHexadecimal() throws Rejection {
        int value = 0;
        do {
            value = 16 * value + hexadecimalDigit();
            if (value > Character.MAX_CODE_POINT) {
                throw Rejection.invalid(BAD_ESCAPE);
            }
        } while (!skip("}"));
        return value;
    }

    private int hexadecimalDigit() throws Rejection {
        int digit = digit(next(), 16);
        if (digit < 0) {
            throw Rejection.invalid(BAD_ESCAPE);
        }
        return digit;
    }

    /** The next code point; -1 at the end. */
    private int peek() {
        return hasMore() ? pattern.codePointAt(position) : -1;
    }

    private int next() {
        int character = peek();
        position += character < 0 ? 0 : Character.charCount(character);
        return character;
    }

    private static boolean isAlphanumeric(int character) {
        return digit(character, Character.MAX_RADIX) >= 0;
    }

    /** -1 unless the character is an ASCII digit of this radix. */
    private static int digit(int character, int radix) {
        return character < 0 || character >= 0x80 ? -1 : Character.digit(character, radix);
    }
}
