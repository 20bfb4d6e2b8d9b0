package io.muster.core.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.group.Conflicts.Conflict;
import io.muster.core.group.Conflicts.Operation;
import io.muster.core.group.Conflicts.State;
import io.muster.core.value.GroupError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The steering reference must show the table of conflicts as it is. */
final class ConflictsReferenceTest {
    private static final Pattern ERROR = Pattern.compile("[A-Z]+(_[A-Z]+)+");

    /** @param errors all but INVALID_REQUEST, which the reference names only once */
    private record Row(String operation, List<String> states, List<String> errors) {}

    @Test
    void everyOperation_hasOneRow_withItsStatesAndErrors() throws IOException {
        List<Row> documented = Files.readAllLines(Path.of("../../docs/reference/steering.md")).stream()
                .dropWhile(line -> !line.startsWith("| operation |"))
                .takeWhile(line -> line.startsWith("|"))
                .skip(2)
                .map(ConflictsReferenceTest::parse)
                .toList();

        assertThat(documented)
                .containsExactlyInAnyOrderElementsOf(Stream.of(Operation.values())
                        .map(ConflictsReferenceTest::rowOf)
                        .toList());
    }

    private static Row parse(String line) {
        String[] cells = line.replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1").split("\\|", -1);
        return new Row(
                cells[1].strip(),
                Stream.of(cells[2].strip().split(", or |, | or ")).sorted().toList(),
                ERROR.matcher(cells[3])
                        .results()
                        .map(error -> error.group())
                        .sorted()
                        .toList());
    }

    private static Row rowOf(Operation operation) {
        List<Conflict> conflicts = Conflicts.of(operation);
        return new Row(
                nameOf(operation),
                conflicts.stream()
                        .map(conflict -> nameOf(conflict.state()))
                        .sorted()
                        .toList(),
                conflicts.stream()
                        .map(Conflict::error)
                        .filter(error -> error != GroupError.INVALID_REQUEST)
                        .map(GroupError::name)
                        .distinct()
                        .sorted()
                        .toList());
    }

    private static String nameOf(Operation operation) {
        return switch (operation) {
            case PAUSE -> "a pause";
            case DRAIN -> "a drain";
            case SEEK -> "a seek or skip";
            case FREEZE -> "a freeze";
            case SET_POOL -> "setting a pool";
            case DELETE_POOL -> "deleting a pool";
            case DELETE_GROUP -> "deleting the group";
            case DELETE_OFFSETS -> "deleting offsets";
            case RELEASE -> "a release";
            case DOWNGRADE -> "a classic group's return to the brokers";
            case JOIN_NEEDING_BROKERS -> "joining an adopted group with an unknown assignor";
            case MOVE -> "a move by load, or a repair";
        };
    }

    private static String nameOf(State state) {
        return switch (state) {
            case FROZEN -> "is frozen";
            case PAUSED -> "has a pause";
            case DRAINED -> "has a drain";
            case POOLED -> "has a pool";
            case SEEKING -> "has a seek under way";
            case MIGRATING -> "is migrating";
            case MIXED_ASSIGNORS -> "has no common assignor";
            case MEMBER_AWAY -> "waits for a static member";
            case REBALANCING -> "is rebalancing";
        };
    }
}
