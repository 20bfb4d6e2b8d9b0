package io.muster.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.ClassicCommand;
import io.muster.core.message.Command;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.GroupRecord;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.value.Bytes;
import io.muster.core.value.member.ConnectionUse;
import java.lang.reflect.Array;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Makes each field of a member whose size can vary larger in turn, at any depth, and expects the estimate of the heap to grow. */
final class MemberFieldsWeightTest {
    private static final String ADVICE =
            "Fields that are not counted. Count a member's field in GroupWeight.weighOfMember"
                    + " where it is stored, and in HeapBytes where a request carries it";

    @Test
    void storedField_whenLarger_raisesGroupWeight() {
        List<String> uncounted = kindsOf(GroupRecord.class)
                .filter(GroupRecord.OfMember.class::isAssignableFrom)
                .flatMap(kind -> uncounted(kind, sample -> weigh((GroupRecord) sample)))
                // The profile's weight includes the other records' copies of the id.
                .filter(field -> !field.matches("[^.]+\\.memberId"))
                .toList();

        assertThat(uncounted).as(ADVICE).isEmpty();
    }

    @Test
    void requestField_whenLarger_raisesHeapBytes() {
        List<String> uncounted = Stream.concat(kindsOf(MemberHeartbeat.class), kindsOf(ClassicCommand.Join.class))
                .flatMap(kind -> uncounted(kind, sample -> HeapBytes.of((Command) sample)))
                .toList();

        assertThat(uncounted)
                .as(ADVICE)
                .containsExactlyInAnyOrder(
                        // The gateway chooses these, so a client cannot make them large.
                        "ConsumerHeartbeat.delivery.connection.id",
                        "ConsumerHeartbeat.delivery.connection.timesAtOpen",
                        "StreamsHeartbeat.delivery.connection.id",
                        "StreamsHeartbeat.delivery.connection.timesAtOpen",
                        "ClassicCommand$Join.sender.connection.id",
                        "ClassicCommand$Join.sender.connection.timesAtOpen",
                        // The name comes from the client's login, and not from its request.
                        "ConsumerHeartbeat.sender.principal",
                        "StreamsHeartbeat.sender.principal",
                        "ClassicCommand$Join.subscription.principal",
                        // A known gap: the client chooses it. No member stores it.
                        "ClassicCommand$Join.protocolType");
    }

    private static long weigh(GroupRecord record) {
        if (record instanceof CommonRecord.CommitConnectionSet set) {
            return GroupWeight.weighProducers(set.connections());
        }
        try {
            return GroupWeight.weighOfMember(record);
        } catch (IllegalArgumentException notWeighed) {
            return 0;
        }
    }

    private static Stream<Class<?>> kindsOf(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(MemberFieldsWeightTest::kindsOf)
                : Stream.<Class<?>>of(type);
    }

    private static Stream<String> uncounted(Class<?> kind, ToLongFunction<Object> estimate) {
        String name = kind.getName().substring(kind.getPackageName().length() + 1);
        SampleMaker usual = new SampleMaker("");
        long bytes = estimate.applyAsLong(usual.make(kind, name, 0));
        return usual.variableFields.stream()
                .filter(field -> estimate.applyAsLong(new SampleMaker(field).make(kind, name, 0)) <= bytes);
    }

    /** Makes values in which nothing is null or empty. Each field has the size 1, except for one that has the size 2. */
    private static final class SampleMaker {
        private final String largerField;
        private final Set<String> variableFields = new TreeSet<>();
        private final Map<Type, Type> typeArguments = new HashMap<>();

        SampleMaker(String largerField) {
            this.largerField = largerField;
        }

        /** @param index tells the elements of a collection apart */
        Object make(Type declared, String field, int index) {
            Type type = typeArguments.getOrDefault(declared, declared);
            if (type instanceof ParameterizedType generic) {
                return container((Class<?>) generic.getRawType(), generic.getActualTypeArguments(), field, index);
            }
            Class<?> plain = (Class<?>) type;
            if (plain.isRecord()) {
                return newRecord(plain, field, index);
            } else if (plain == String.class) {
                // Only a producer's connection is weighed by its size, so every text is such a purpose.
                return ConnectionUse.ofProducer("", index + "x".repeat(sizeOf(field)))
                        .purpose();
            } else if (plain == Bytes.class) {
                return Bytes.copyOf(new byte[sizeOf(field)]);
            } else if (plain == Integer.class) {
                return index;
            } else if (plain == UUID.class) {
                return new UUID(0, index);
            } else if (plain.isEnum()) {
                return plain.getEnumConstants()[0];
            } else if (plain.isPrimitive()) {
                return Array.get(Array.newInstance(plain, 1), 0);
            }
            throw new AssertionError("Teach this test to make the " + plain + " of " + field);
        }

        private Object container(Class<?> raw, Type[] arguments, String field, int index) {
            if (raw == Optional.class) {
                return Optional.of(make(arguments[0], field, index));
            } else if (raw.isRecord()) {
                typeArguments.put(raw.getTypeParameters()[0], arguments[0]);
                return newRecord(raw, field, index);
            }
            List<Object> elements = new ArrayList<>();
            for (int i = 0; i < sizeOf(field); i++) {
                elements.add(make(arguments[0], field + "[]", i));
            }
            if (Map.class.isAssignableFrom(raw)) {
                Map<Object, Object> map = new TreeMap<>();
                elements.forEach(key -> map.put(key, make(arguments[1], field + "[].value", index)));
                return map;
            }
            return Set.class.isAssignableFrom(raw) ? new TreeSet<Object>(elements) : elements;
        }

        private Object newRecord(Class<?> type, String field, int index) {
            RecordComponent[] components = type.getRecordComponents();
            Class<?>[] types =
                    Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
            Object[] values = Stream.of(components)
                    .map(each -> make(each.getGenericType(), field + "." + each.getName(), index))
                    .toArray();
            try {
                return type.getDeclaredConstructor(types).newInstance(values);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot make " + field, e);
            }
        }

        private int sizeOf(String field) {
            variableFields.add(field);
            return field.equals(largerField) ? 2 : 1;
        }
    }
}
