package io.muster.cli.config;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/**
 * A file that is one YAML mapping. No complaint about it quotes a value, which may be a password.
 *
 * @param name of the file, for messages
 * @param lines from the path of each key to its line, counted from 1
 */
record YamlDocument(String name, JsonNode tree, Map<String, Integer> lines) {
    private static final int MAX_BYTES = 1024 * 1024;
    private static final YAMLMapper MAPPER = new YAMLMapper();

    /** @throws ConfigException if the file cannot be read, or is no YAML mapping */
    static YamlDocument read(Path file) throws ConfigException {
        if (Files.isDirectory(file)) {
            throw new ConfigException(file + " is a directory, not a file");
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new ConfigException(file + " is larger than 1 MB, which no configuration file is");
            }
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            return parse(file.toString(), text);
        } catch (CharacterCodingException e) {
            throw new ConfigException(file + " is not text in UTF-8");
        } catch (IOException e) {
            throw new ConfigException(file + " cannot be read");
        }
    }

    /** @throws ConfigException if the text is no YAML mapping */
    static YamlDocument parse(String name, String text) throws ConfigException {
        if (text.chars().anyMatch(each -> Character.isISOControl(each) && !Character.isWhitespace(each))) {
            throw new ConfigException(name + " is not text in UTF-8");
        }
        try {
            Map<String, Integer> lines = scan(name, text);
            JsonNode tree = MAPPER.readTree(text);
            if (!tree.isObject()) {
                throw new ConfigException(
                        name + (tree.isMissingNode() ? " is empty" : " must be a mapping of keys to values"));
            }
            return new YamlDocument(name, tree, lines);
        } catch (IOException e) {
            throw new ConfigException(name + " is not valid YAML" + whereAndWhy(e, text));
        }
    }

    /** The line of a key or, if it is missing, of the nearest section around it; 0 if there is none. */
    int lineOf(String path) {
        int outer = Math.max(path.lastIndexOf('.'), path.lastIndexOf('['));
        return lines.getOrDefault(path, outer < 0 ? 0 : lineOf(path.substring(0, outer)));
    }

    /** A pasted {@code key=value} is read as a key, and its value may be a password. */
    static String withoutValue(String key) {
        return key.replaceFirst("(?s)([=:\\s]).*", "$1...");
    }

    /** Finds the lines, and refuses what the tree would misread without a word. */
    private static Map<String, Integer> scan(String name, String text) throws IOException, ConfigException {
        Map<String, Integer> lines = new HashMap<>();
        try (YAMLParser parser = MAPPER.getFactory().createParser(text)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                int line = parser.currentTokenLocation().getLineNr();
                String where = name + ":" + line + ": ";
                String path = pathOf(parser.getParsingContext());
                if (parser.isCurrentAlias()) {
                    throw new ConfigException(
                            where + "aliases are not supported; put a value that begins with * in quotes");
                }
                if (path.isEmpty() && token == JsonToken.START_OBJECT && !lines.isEmpty()) {
                    throw new ConfigException(where + "a second YAML document begins here; remove the --- before it");
                }
                Integer first = token == JsonToken.FIELD_NAME ? lines.putIfAbsent(path, line) : null;
                if (first != null) {
                    throw new ConfigException(where + withoutValue(path) + " is already set in line " + first);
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
            boolean tab = text.lines().skip(line).limit(1).anyMatch(each -> each.matches(" *\t.*"));
            return " (line %d, column %d): %s"
                    .formatted(
                            line + 1,
                            marked.getProblemMark().getColumn() + 1,
                            tab ? "indent with spaces, not with tabs" : adviceFor(String.valueOf(marked.getProblem())));
        }
        return failure instanceof JsonProcessingException json && json.getLocation() != null
                ? " (line " + json.getLocation().getLineNr() + ")"
                : "";
    }

    /** The parser's own words quote the file. */
    private static String adviceFor(String problem) {
        if (problem.matches("(?s)(expected <block end>|mapping values|could not find expected ':').*")) {
            return "check the indentation, and that each key is followed by a colon and a space";
        }
        return problem.matches("(?s)(expected ','|found unexpected end).*")
                ? "a quote, bracket or brace before this place is not closed"
                : "put values with special characters in single quotes";
    }
}
