package io.muster.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.muster.backup.proto.BackupWire;
import io.muster.codec.proto.Records;
import io.muster.core.message.FeatureLevel;
import io.muster.core.message.GroupRecord;
import io.muster.core.value.classic.Migration;
import io.muster.core.value.history.HistoryDetail;
import io.muster.core.value.history.HistoryEntry;
import io.muster.node.data.DataFormat;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Pins the bytes of {@link StoredSamples} in {@code golden/stored-format}, a file for each format and feature level, and checks that
 * everything that can be stored has a sample. {@code -Dgolden.update=true} writes only the files that no release has.
 */
final class StoredFormatTest {
    /** What the last release writes. A release with a new format or level raises these, and nothing lowers them. */
    private static final int RELEASED_FORMAT = 2;

    private static final int RELEASED_LEVEL = 12;

    private static final Path FILES = Path.of("src", "test", "resources", "golden", "stored-format");
    private static final String NEW_LEVEL =
            "Raise FeatureLevel.SUPPORTED if its level is released, return that level from"
                    + " FeatureLevel.of, add a sample of that level to StoredSamples, and run this test with -Dgolden.update=true";

    @TempDir
    Path scratch;

    static List<StoredSamples> levels() {
        return StoredSamples.ALL;
    }

    @ParameterizedTest
    @MethodSource("levels")
    void bytes_areThePinnedOnes(StoredSamples samples) throws Exception {
        List<String> lines = new StoredBytes(samples, scratch).lines();

        Path file = fileOf(samples);
        boolean released = DataFormat.CURRENT <= RELEASED_FORMAT && samples.level() <= RELEASED_LEVEL;
        if (!released && Boolean.getBoolean("golden.update")) {
            Files.createDirectories(file.getParent());
            Files.write(file, lines);
        }
        String advice = released
                ? "Users have data of this level, so its bytes and samples cannot change. To store something new: "
                        + NEW_LEVEL + ". To store it differently, raise DataFormat.CURRENT and migrate the old format"
                : "No release has this level yet. Run this test with -Dgolden.update=true, and review the file";
        assertThat(file).as(advice).exists();
        assertThat(lines).as(advice).containsExactlyElementsOf(Files.readAllLines(file));
    }

    @ParameterizedTest
    @MethodSource("levels")
    void values_areReadAsTheRecordsThatTheyWereWrittenFor(StoredSamples samples) throws Exception {
        HexFormat hex = HexFormat.of();
        for (String line : new StoredBytes(samples, scratch).lines()) {
            String[] words = line.split(" ", -1);
            if (words[1].equals("put")) {
                assertThat(samples.records())
                        .contains(GroupRecordCodec.decode(hex.parseHex(words[2]), hex.parseHex(words[3])));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("levels")
    void samples_waitForTheirLevel(StoredSamples samples) {
        assertThat(samples.records())
                .allSatisfy(record -> assertThat(FeatureLevel.of(record))
                        .as("FeatureLevel.of")
                        .isEqualTo(samples.level()));
        assertThat(samples.entries())
                .allSatisfy(entry -> assertThat(LogEntryCodec.decode(LogEntryCodec.encode(entry))
                                .featureLevel())
                        .as("the level that LogEntryCodec gives the entry")
                        .isEqualTo(samples.level()));
    }

    @Test
    void everyLevel_hasSamples() {
        assertThat(StoredSamples.ALL.stream().map(StoredSamples::level))
                .as("Each level needs its samples in StoredSamples.ALL")
                .containsExactlyElementsOf(IntStream.rangeClosed(FeatureLevel.FIRST, FeatureLevel.SUPPORTED)
                        .boxed()
                        .toList());
        assertThat(FeatureLevel.SUPPORTED).isGreaterThanOrEqualTo(RELEASED_LEVEL);
    }

    @Test
    void everyKindOfRecord_hasASample() {
        Set<String> missing = new TreeSet<>();
        addKinds(GroupRecord.class, missing);
        StoredSamples.ALL.forEach(samples -> samples.records()
                .forEach(record -> missing.remove(record.getClass().getName())));

        assertThat(missing).as("Records without a sample. " + NEW_LEVEL).isEmpty();
    }

    @Test
    void everyStoredFieldAndName_hasASample() throws Exception {
        Set<String> missing = new TreeSet<>();
        Set<Descriptor> visited = new HashSet<>();
        Stream.of(Records.getDescriptor(), BackupWire.getDescriptor())
                .flatMap(file -> file.getMessageTypes().stream())
                .forEach(type -> addFields(type, visited, missing));
        Stream.of(
                        HistoryEntry.Reason.values(),
                        HistoryEntry.Ending.Kind.values(),
                        HistoryDetail.Kind.values(),
                        Migration.Stage.values())
                .<Enum<?>>flatMap(Arrays::stream)
                .filter(constant ->
                        constant != HistoryEntry.Ending.Kind.NOT_RECORDED && constant != HistoryDetail.Kind.OTHER)
                .forEach(constant -> missing.add(constant.name()));

        for (StoredSamples samples : StoredSamples.ALL) {
            new StoredBytes(samples, scratch).messages().forEach(message -> removeUsed(message, missing));
        }

        assertThat(missing)
                .as("Stored fields and names that no sample uses. " + NEW_LEVEL)
                .isEmpty();
    }

    @Test
    void everyKindOfKey_hasASample() throws Exception {
        Set<String> missing = new TreeSet<>();
        for (Section section : Section.values()) {
            // Only the applier writes a token, so it is in no record's line.
            missing.add(
                    section == Section.TOKEN
                            ? "store " + StoredBytes.hex(section.of("group"))
                            : " put " + StoredBytes.hex(section.key()));
        }
        for (Field constant : Keys.class.getDeclaredFields()) {
            if (constant.getType() == byte[].class) {
                missing.add("store " + StoredBytes.hex((byte[]) constant.get(null)));
            }
        }

        for (StoredSamples samples : StoredSamples.ALL) {
            new StoredBytes(samples, scratch).lines().forEach(line -> missing.removeIf(line::contains));
        }

        assertThat(missing).as("Keys that no sample writes. " + NEW_LEVEL).isEmpty();
    }

    private static Path fileOf(StoredSamples samples) {
        return FILES.resolve("format-" + DataFormat.CURRENT + "-level-" + samples.level() + ".txt");
    }

    private static void addKinds(Class<?> type, Set<String> kinds) {
        if (type.isSealed()) {
            Arrays.stream(type.getPermittedSubclasses()).forEach(kind -> addKinds(kind, kinds));
        } else {
            kinds.add(type.getName());
        }
    }

    private static void addFields(Descriptor type, Set<Descriptor> visited, Set<String> names) {
        if (!visited.add(type)) {
            return;
        }
        for (FieldDescriptor field : type.getFields()) {
            names.add(field.getFullName());
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                addFields(field.getMessageType(), visited, names);
            } else if (field.getJavaType() == FieldDescriptor.JavaType.ENUM) {
                field.getEnumType().getValues().stream()
                        .filter(value -> value.getNumber() != 0)
                        .forEach(value -> names.add(value.getFullName()));
            }
        }
    }

    private static void removeUsed(Object value, Set<String> names) {
        if (value instanceof Message message) {
            message.getAllFields().forEach((field, content) -> {
                names.remove(field.getFullName());
                removeUsed(content, names);
            });
        } else if (value instanceof List<?> list) {
            list.forEach(element -> removeUsed(element, names));
        } else if (value instanceof EnumValueDescriptor constant) {
            names.remove(constant.getFullName());
        } else if (value instanceof String text) {
            names.remove(text);
        }
    }
}
