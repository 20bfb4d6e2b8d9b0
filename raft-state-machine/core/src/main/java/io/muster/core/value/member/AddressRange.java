package io.muster.core.value.member;

import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An IP address, or those that share its first bits.
 *
 * @param prefix those bits, as zeros and ones
 * @param length the bits of a whole address
 */
public record AddressRange(String prefix, int length) {
    /** {@link InetAddress#ofLiteral} would also take {@code 10.2} for 10.0.0.2, and read the machine's interfaces for a zone. */
    private static final Pattern FORM = Pattern.compile(
            "(?<address>\\d{1,4}(\\.\\d{1,4}){3}|[0-9a-f]{0,4}(:[0-9a-f]{0,4}){2,8})(/(?<kept>\\d{1,4}))?");

    private static final Pattern LEADING_ZEROS = Pattern.compile("\\b0+\\B");

    /** The first bits of an IPv4-mapped address, which {@code ofLiteral} drops. */
    private static final String MAPPED = "0".repeat(80) + "1".repeat(16);

    /** Reads {@code 10.2.0.7}, {@code 10.2.0.0/16} or the same in IPv6. Empty for anything else. */
    public static Optional<AddressRange> parse(String text) {
        Matcher form = FORM.matcher(withAsciiDigits(text));
        if (!form.matches()) {
            return Optional.empty();
        }
        return bitsOf(form.group("address")).flatMap(bits -> {
            int kept = form.group("kept") == null ? bits.length() : Integer.parseInt(form.group("kept"));
            return kept > bits.length()
                    ? Optional.empty()
                    : Optional.of(new AddressRange(bits.substring(0, kept), bits.length()));
        });
    }

    /** @param clientHost as in {@link ClientInfo}, where an IPv6 address may end with a zone */
    public boolean contains(String clientHost) {
        return parse(clientHost.substring(clientHost.indexOf('/') + 1).split("%", 2)[0])
                .filter(client -> client.length == length && client.prefix.startsWith(prefix))
                .isPresent();
    }

    /** A stored pool may have its host in the digits of any script, and must keep its members. */
    private static String withAsciiDigits(String text) {
        StringBuilder ascii = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char each = text.charAt(i);
            int digit = Character.digit(each, 16);
            ascii.append(digit < 0 ? each : Character.forDigit(digit, 16));
        }
        return ascii.toString();
    }

    private static Optional<String> bitsOf(String address) {
        byte[] bytes;
        try {
            bytes = InetAddress.ofLiteral(LEADING_ZEROS.matcher(address).replaceAll(""))
                    .getAddress();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
        StringBuilder bits = new StringBuilder(address.contains(":") && bytes.length == 4 ? MAPPED : "");
        for (byte each : bytes) {
            bits.append(Integer.toBinaryString(Byte.toUnsignedInt(each) | 0x100).substring(1));
        }
        return Optional.of(bits.toString());
    }
}
