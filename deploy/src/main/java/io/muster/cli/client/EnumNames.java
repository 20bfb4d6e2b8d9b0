package io.muster.cli.client;

import java.util.Locale;

/** Shows the constants of the admin API's enums, whose names begin with the one-word name of their type. */
public final class EnumNames {
    private EnumNames() {}

    /** For programs: {@code NO_OWNER} for {@code Progress.PROGRESS_NO_OWNER}. */
    public static String constant(Enum<?> value) {
        String prefix = value.getDeclaringClass().getSimpleName().toUpperCase(Locale.ROOT) + "_";
        return value.name().replace(prefix, "");
    }

    /** For people: {@code no owner}. */
    public static String words(Enum<?> value) {
        return constant(value).toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
