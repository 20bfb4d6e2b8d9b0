package io.muster.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.IdGenerator;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;

/** A Markdown file, read as GitHub reads it. */
record Page(Path file, Node document) {
    private static final Parser PARSER =
            Parser.builder().extensions(List.of(TablesExtension.create())).build();

    static Page read(Path file) {
        try {
            return new Page(file, PARSER.parse(Files.readString(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The links and images whose file or heading is missing. Other hosts are not asked. */
    List<String> brokenLinks() {
        return Stream.concat(
                        all(Link.class).map(Link::getDestination),
                        all(Image.class).map(Image::getDestination))
                .filter(link -> !link.matches("\\w+:.*") && !exists(link))
                .toList();
    }

    Stream<String> codeBlocks() {
        return Stream.concat(
                all(FencedCodeBlock.class).map(FencedCodeBlock::getLiteral),
                all(IndentedCodeBlock.class).map(IndentedCodeBlock::getLiteral));
    }

    /** The code within sentences and tables. */
    Stream<String> codeSpans() {
        return all(Code.class).map(Code::getLiteral);
    }

    private boolean exists(String link) {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? file : file.resolveSibling(parts[0]);
        if (parts.length == 1 || !target.toString().endsWith(".md")) {
            return Files.exists(target);
        }
        return Files.exists(target) && read(target).anchors().contains(parts[1]);
    }

    private List<String> anchors() {
        IdGenerator ids = IdGenerator.builder().build();
        return all(Heading.class)
                .map(heading -> ids.generateId(textOf(heading)))
                .toList();
    }

    private static String textOf(Node heading) {
        StringBuilder text = new StringBuilder();
        tree(heading).forEach(node -> {
            if (node instanceof Text words) {
                text.append(words.getLiteral());
            } else if (node instanceof Code code) {
                text.append(code.getLiteral());
            }
        });
        return text.toString();
    }

    private <T extends Node> Stream<T> all(Class<T> type) {
        return tree(document).filter(type::isInstance).map(type::cast);
    }

    private static Stream<Node> tree(Node node) {
        Stream<Node> children = Stream.iterate(node.getFirstChild(), Objects::nonNull, Node::getNext);
        return Stream.concat(Stream.of(node), children.flatMap(Page::tree));
    }
}
