package io.muster.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.state.GroupConfigDefinition.Shown;
import io.muster.core.value.CoordinatorConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The reference is the source of what the group configs mean. All else in its table must agree with their entries. */
final class GroupConfigReferenceTest {
    private static final CoordinatorConfig NODE = CoordinatorConfig.defaults("blue");
    private static final Pattern NAME = Pattern.compile("`([^`]+)`(\\\\\\*)?");
    private static final Pattern RANGE = Pattern.compile("(0, or )?(?:from )?(\\d+)(?: to (\\d+))?");

    @Test
    void everyConfig_hasOneRow_whichAgreesWithItsEntry() throws IOException {
        List<String> documented = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of("../../docs/reference/groups.md"))) {
            if (line.matches("\\| `(consumer|streams)\\..*")) {
                String[] cells = line.split(" \\| ");
                for (Matcher name = NAME.matcher(cells[0]); name.find(); ) {
                    documented.add(name.group(1));
                    checkRow(GroupConfigs.get(name.group(1)), name.group(2) != null, cells);
                }
            }
        }
        assertThat(documented).containsExactlyInAnyOrderElementsOf(GroupConfigs.all());
    }

    private static void checkRow(GroupConfigDefinition config, boolean hasStar, String[] cells) {
        String name = config.name();
        assertThat(hasStar).as("the star of %s", name).isEqualTo(config.shown() != Shown.ALWAYS);
        assertThat(cells[1].replaceAll("`| \\(.*|^none$", ""))
                .as("the default of %s", name)
                .isEqualTo(GroupConfigs.defaultText(name, NODE));
        Matcher range = RANGE.matcher(cells[2]);
        if (range.matches()) {
            long min = Long.parseLong(range.group(2));
            long max = range.group(3) == null ? Integer.MAX_VALUE - 1 : Long.parseLong(range.group(3));
            checkAllowed(name, 0, min == 0 || range.group(1) != null);
            checkAllowed(name, min - 1, false);
            checkAllowed(name, min, true);
            checkAllowed(name, max, true);
            checkAllowed(name, max + 1, range.group(3) == null);
        }
        NAME.matcher(cells[2]).results().forEach(word -> checkAllowed(name, word.group(1), true));
    }

    private static void checkAllowed(String name, Object value, boolean isAllowed) {
        Optional<String> error = GroupConfigUpdates.validate(Map.of(name, Optional.of(value.toString())), NODE);
        assertThat(error.isEmpty()).as("whether %s allows %s", name, value).isEqualTo(isAllowed);
    }
}
