package io.muster.server.config.yaml;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads numbers, sizes and flags from the text that was typed. Whether it stood in quotes makes no difference. */
public final class ConfigScalars {
    private static final Pattern DECIMAL = Pattern.compile("[-+]?(\\d{1,30}|\\d{1,30}(\\.\\d{1,30})?e\\+?\\d{1,2})");
    private static final Pattern OCTAL = Pattern.compile("\\+?0([0-7]{1,30})");
    private static final Pattern HEXADECIMAL = Pattern.compile("\\+?0x(\\p{XDigit}{1,30})");
    private static final Pattern BINARY = Pattern.compile("\\+?0b([01]{1,64})");
    private static final Pattern SIZE =
            Pattern.compile("(\\d{1,30})\\h*(?:b|bytes?)|(\\d{1,30}(?:\\.\\d{1,9})?)\\h*([kmgt])i?b?");

    private ConfigScalars() {}

    /** A whole number in any of YAML's spellings: {@code 10_000}, {@code 1e3}, {@code 0x10}, and {@code 010} for 8. */
    public static Optional<BigInteger> number(String text) {
        String digits = plain(text).replace("_", "");
        return inRadix(OCTAL, 8, digits)
                .or(() -> inRadix(HEXADECIMAL, 16, digits))
                .or(() -> inRadix(BINARY, 2, digits))
                .or(() -> DECIMAL.matcher(digits).matches() ? whole(new BigDecimal(digits)) : Optional.empty());
    }

    /** Whether a leading zero makes the number another one than it seems to be. */
    static boolean isMisleadingOctal(String text) {
        String digits = plain(text).replace("_", "");
        return !inRadix(OCTAL, 8, digits).equals(inRadix(OCTAL, 10, digits));
    }

    /**
     * A size such as {@code 512MB}, {@code 512 MiB} or {@code 1.5g}. Each unit has 1024 of the one below, however it is spelled.
     *
     * @return the size in units of {@code unitBytes}; empty unless that is a whole number
     */
    static Optional<BigInteger> size(String text, long unitBytes) {
        Matcher size = SIZE.matcher(plain(text));
        if (!size.matches()) {
            return Optional.empty();
        }
        BigDecimal bytes = size.group(1) != null
                ? new BigDecimal(size.group(1))
                : new BigDecimal(size.group(2))
                        .multiply(BigDecimal.valueOf(1024).pow(1 + "kmgt".indexOf(size.group(3))));
        return whole(bytes.divide(BigDecimal.valueOf(unitBytes)));
    }

    public static Optional<Boolean> flag(String text) {
        return switch (plain(text)) {
            case "true", "yes", "on" -> Optional.of(true);
            case "false", "no", "off" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    static Optional<BigInteger> whole(BigDecimal number) {
        return number.stripTrailingZeros().scale() <= 0 ? Optional.of(number.toBigInteger()) : Optional.empty();
    }

    /** Without case and the spaces around it. */
    public static String plain(String text) {
        return text.strip().toLowerCase(Locale.ROOT);
    }

    private static Optional<BigInteger> inRadix(Pattern spelling, int radix, String text) {
        Matcher number = spelling.matcher(text);
        return number.matches() ? Optional.of(new BigInteger(number.group(1), radix)) : Optional.empty();
    }
}
