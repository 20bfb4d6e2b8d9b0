package io.muster.server.config.yaml;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/**
 * A file that is one YAML mapping. Every value is the text that was typed, because only its key says whether {@code 01} or {@code no} is a
 * name, a number or a flag. No message about it quotes a value, which may be a password.
 *
 * @param name of the file, for messages
 * @param lines from the path of each key to its line, counted from 1
 */
public record YamlDocument(String name, JsonNode tree, Map<String, Integer> lines) {
    private static final int MAX_BYTES = 1024 * 1024;
    private static final char UNDECODABLE = '\uFFFD';
    private static final Pattern INDENTATION = Pattern.compile("(?m)^\\h+");
    private static final YAMLMapper MAPPER = new YAMLMapper();

    /** @throws InvalidConfigException if the file cannot be read, or is no YAML mapping */
    public static YamlDocument read(Path file) throws InvalidConfigException {
        if (Files.isDirectory(file)) {
            throw new InvalidConfigException(file + " is a directory, not a file");
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new InvalidConfigException(file + " is larger than 1 MB, which no configuration file is");
            }
            return parse(file.toString(), decode(bytes));
        } catch (IOException e) {
            throw new InvalidConfigException(file + " cannot be read");
        }
    }

    /** UTF-8, or UTF-16 as Windows writes it. Other bytes do no harm in a comment, so {@link #scan} refuses them. */
    private static String decode(byte[] bytes) {
        boolean utf16 = new String(bytes, StandardCharsets.ISO_8859_1).matches("(?s)(\\xFF\\xFE|\\xFE\\xFF).*");
        return new String(bytes, utf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
    }

    /** @throws InvalidConfigException if the text is no YAML mapping */
    public static YamlDocument parse(String name, String typed) throws InvalidConfigException {
        String text = withPlainSpaces(typed);
        if (text.chars().anyMatch(each -> Character.isISOControl(each) && !Character.isWhitespace(each))) {
            throw new InvalidConfigException(name + " is not text in UTF-8");
        }
        if (isPropertiesFile(text)) {
            throw new InvalidConfigException(
                    name + " looks like a properties file (key=value), but a node's configuration is YAML."
                            + " Begin with the example, config/muster.yaml; its upstream.properties may name a file of Kafka client properties");
        }
        try (YAMLParser parser = MAPPER.getFactory().createParser(text)) {
            Map<String, Integer> lines = scan(name, text);
            JsonNode tree = parser.nextToken() == null ? MissingNode.getInstance() : asTyped(parser);
            if (!tree.isObject()) {
                throw new InvalidConfigException(
                        name + (tree.isMissingNode() ? " is empty" : " must be a mapping of keys to values"));
            }
            return new YamlDocument(name, tree, lines);
        } catch (IOException e) {
            throw new InvalidConfigException(name + " is not valid YAML" + whereAndWhy(e, text));
        }
    }

    /** The line of a key or, if it is missing, of the nearest section around it; 0 if there is none. */
    int lineOf(String path) {
        int outer = Math.max(path.lastIndexOf('.'), path.lastIndexOf('['));
        return lines.getOrDefault(path, outer < 0 ? 0 : lineOf(path.substring(0, outer)));
    }

    /** A pasted {@code key=value} is read as a key, and its value may be a password. */
    public static String withoutValue(String key) {
        return key.replaceFirst("(?s)([=:\\s]).*", "$1...");
    }

    /**
     * Drops a byte order mark, and turns into spaces what looks like them but stops the parser: the no-break spaces of web pages before and
     * after a key, and tabs after a key, before a comment or at the end of a line. Tabs that indent a key stay, since their width is unknown.
     */
    private static String withPlainSpaces(String text) {
        return INDENTATION
                .matcher(text.replaceFirst("\\A\uFEFF", ""))
                .replaceAll(found -> found.group().replace('\u00A0', ' '))
                .replaceAll("(?m)((?:^[ -]*+|[{,] *+)[\\w.-]++:) *+[\\t\u00A0]\\h*+", "$1 ")
                .replaceAll("(?m)^\\t\\h*+(?=#)|(?<!\\t)\\t\\h*+(?=# |$)", " ");
    }

    private static boolean isPropertiesFile(String text) {
        return text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#") && !line.startsWith("!"))
                .limit(1)
                .anyMatch(line -> line.matches("[\\w.-]+\\h*=.*"));
    }

    /** The value at which the parser stands. */
    private static JsonNode asTyped(YAMLParser parser) throws IOException {
        if (parser.hasToken(JsonToken.START_OBJECT)) {
            ObjectNode mapping = MAPPER.createObjectNode();
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                String key = parser.currentName();
                parser.nextToken();
                mapping.set(key, asTyped(parser));
            }
            return mapping;
        }
        if (parser.hasToken(JsonToken.START_ARRAY)) {
            ArrayNode list = MAPPER.createArrayNode();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                list.add(asTyped(parser));
            }
            return list;
        }
        return parser.hasToken(JsonToken.VALUE_NULL) ? NullNode.getInstance() : TextNode.valueOf(parser.getText());
    }

    /** Finds the lines, and refuses what the tree would silently misread. */
    private static Map<String, Integer> scan(String name, String text) throws IOException, InvalidConfigException {
        Map<String, Integer> lines = new HashMap<>();
        try (YAMLParser parser = MAPPER.getFactory().createParser(text)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                int line = parser.currentTokenLocation().getLineNr();
                String where = name + ":" + line + ": ";
                String path = pathOf(parser.getParsingContext());
                if (parser.isCurrentAlias()) {
                    throw new InvalidConfigException(
                            where + "aliases are not supported; put a value that begins with * in quotes");
                }
                if (String.valueOf(parser.getText()).indexOf(UNDECODABLE) >= 0) {
                    throw new InvalidConfigException(where + "this line is not text in UTF-8; save the file as UTF-8");
                }
                if (path.isEmpty() && token == JsonToken.START_OBJECT && !lines.isEmpty()) {
                    throw new InvalidConfigException(
                            where + "a second YAML document begins here; remove the --- before it");
                }
                Integer first = token == JsonToken.FIELD_NAME ? lines.putIfAbsent(path, line) : null;
                if (first != null) {
                    throw new InvalidConfigException(where + withoutValue(path) + " is already set in line " + first);
                }
            }
        }
        return lines;
    }

    private static String pathOf(JsonStreamContext context) {
        if (context.inRoot()) {
            return "";
        }
        String outer = pathOf(context.getParent());
        if (context.inArray()) {
            return outer + "[" + context.getCurrentIndex() + "]";
        }
        String key = context.getCurrentName();
        return key == null ? outer : outer.isEmpty() ? key : outer + "." + key;
    }

    private static String whereAndWhy(IOException failure, String text) {
        if (failure.getCause() instanceof MarkedYAMLException marked && marked.getProblemMark() != null) {
            int line = marked.getProblemMark().getLine();
            String typed = text.lines().skip(line).findFirst().orElse("");
            return " (line %d, column %d): %s"
                    .formatted(
                            line + 1,
                            marked.getProblemMark().getColumn() + 1,
                            adviceFor(String.valueOf(marked.getProblem()), typed));
        }
        return failure instanceof JsonProcessingException json && json.getLocation() != null
                ? " (line " + json.getLocation().getLineNr() + ")"
                : "";
    }

    /** The parser's own messages quote the file. */
    private static String adviceFor(String problem, String line) {
        if (line.matches(" *\t.*")) {
            return "indent with spaces, not with tabs";
        }
        if (line.startsWith("```")) {
            return "remove the lines with ```, which belong to Markdown";
        }
        if (problem.matches("(?s)expected ','.*got \\{") && line.contains("${")) {
            return "inside [ ] or { }, put a value with ${...} in quotes";
        }
        if (problem.matches("(?s)(expected <block end>|mapping values|could not find expected ':').*")) {
            return "check the indentation, and that each key is followed by a colon and a space";
        }
        return problem.matches("(?s)(expected ','|found unexpected end).*")
                ? "a quote, bracket or brace before this place is not closed"
                : "put values with special characters in single quotes";
    }
}
