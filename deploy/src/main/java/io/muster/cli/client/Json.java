package io.muster.cli.client;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.muster.support.Printable;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A JSON object for programs. Its keys keep their order; its values may be further objects, collections and records. */
public final class Json {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(SerializationFeature.INDENT_OUTPUT)
            .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .build();

    private final Map<String, @Nullable Object> fields = new LinkedHashMap<>();

    public Json put(String key, @Nullable Object value) {
        fields.put(key, value);
        return this;
    }

    /** Leaves the key out unless the condition holds. */
    public Json putIf(boolean condition, String key, Object value) {
        return condition ? put(key, value) : this;
    }

    public <T> Json putEach(String key, Collection<T> items, Function<T, Object> toJson) {
        return put(key, items.stream().map(toJson).toList());
    }

    @JsonValue
    Map<String, @Nullable Object> fields() {
        return fields;
    }

    /** ISO 8601, from milliseconds since 1970. */
    public static String time(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }

    public static String write(Object value) {
        try {
            return Printable.json(MAPPER.writeValueAsString(value));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot be written as JSON: " + value, e);
        }
    }
}
