import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Node;

/**
 * Writes the distribution's CycloneDX SBOM (ADR 16). Maven runs it with Muster's run-time class path, which tells where
 * in the local repository each jar comes from. CycloneDX's own plugin would compute eight hashes of every jar.
 */
record Sbom(Path repository, String version) {
    private static final String OWN_GROUP = "io.muster";
    private static final String OWN_LICENSE = "Apache-2.0";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Map<Path, Node> POMS = new HashMap<>();

    /** @param args the local Maven repository, Muster's version, the unpacked distribution, and the file to write */
    public static void main(String[] args) throws Exception {
        try (Stream<Path> files = Files.walk(Path.of(args[2]), 2)) {
            // The client's libraries are also the nodes', and are listed once.
            Map<Path, Path> byName = new TreeMap<>();
            files.filter(file -> file.toString().endsWith(".jar"))
                    .filter(file -> !file.getParent().endsWith("plugins"))
                    .forEach(file -> byName.put(file.getFileName(), file));
            ObjectNode bom = new Sbom(Path.of(args[0]).toRealPath(), args[1]).of(List.copyOf(byName.values()));
            JSON.writerWithDefaultPrettyPrinter().writeValue(new File(args[3]), bom);
        }
    }

    private ObjectNode of(List<Path> jars) throws Exception {
        ArrayNode components = JSON.createArrayNode();
        for (Path jar : jars) {
            components.add(library(jar));
        }
        ObjectNode muster = component(OWN_GROUP, "muster", version, "").put("type", "application");
        ObjectNode bom = JSON.createObjectNode()
                .put("bomFormat", "CycloneDX")
                .put("specVersion", "1.6")
                .put("version", 1);
        // Derived from the content, so that the build stays reproducible.
        bom.put(
                "serialNumber",
                "urn:uuid:" + UUID.nameUUIDFromBytes(components.toString().getBytes(StandardCharsets.UTF_8)));
        bom.putObject("metadata").set("component", muster);
        bom.set("components", components);
        bom.putArray("dependencies")
                .addObject()
                .put("ref", muster.get("bom-ref").asText())
                .putArray("dependsOn")
                .addAll(components.findValues("bom-ref"));
        return bom;
    }

    private ObjectNode library(Path jar) throws Exception {
        String file = jar.getFileName().toString();
        String ownEnd = "-" + version + ".jar";
        Path source = onClassPath(file);
        boolean foreign = source != null && source.startsWith(repository) && !source.startsWith(directoryOf(OWN_GROUP));
        if (!foreign && !file.endsWith(ownEnd)) {
            throw new IllegalStateException(jar + " is not on the class path");
        }
        ObjectNode library = foreign ? foreign(source) : component(OWN_GROUP, file.replace(ownEnd, ""), version, "");
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(jar));
        library.putArray("hashes")
                .addObject()
                .put("alg", "SHA-256")
                .put("content", HexFormat.of().formatHex(hash));
        return library;
    }

    /** @param jar REPOSITORY/GROUP/NAME/VERSION/NAME-VERSION[-CLASSIFIER].jar */
    private ObjectNode foreign(Path jar) throws Exception {
        Path path = repository.relativize(jar);
        int parts = path.getNameCount();
        String group = path.subpath(0, parts - 3).toString().replace(File.separatorChar, '.');
        String name = path.getName(parts - 3).toString();
        String release = path.getName(parts - 2).toString();
        String end = jar.getFileName().toString().substring((name + "-" + release).length());
        return component(group, name, release, end.replace(".jar", "").replaceFirst("^-", "?classifier="));
    }

    private ObjectNode component(String group, String name, String release, String qualifiers) throws Exception {
        String purl = "pkg:maven/" + group + "/" + name + "@" + release + qualifiers;
        ObjectNode component = JSON.createObjectNode().put("type", "library").put("bom-ref", purl);
        component.put("group", group).put("name", name).put("version", release).put("purl", purl);
        ArrayNode licenses = component.putArray("licenses");
        for (String license : group.equals(OWN_GROUP) ? List.of(OWN_LICENSE) : licenses(group, name, release)) {
            licenses.addObject().putObject("license").put("name", license);
        }
        return component;
    }

    /** The licenses as the pom spells them, or else its nearest parent. */
    private List<String> licenses(String group, String name, String release) throws Exception {
        Path file = directoryOf(group).resolve(Path.of(name, release, name + "-" + release + ".pom"));
        if (!POMS.containsKey(file)) {
            POMS.put(
                    file,
                    DocumentBuilderFactory.newDefaultInstance()
                            .newDocumentBuilder()
                            .parse(file.toFile())
                            .getDocumentElement());
        }
        Node pom = POMS.get(file);
        List<String> names = children(pom, "licenses")
                .flatMap(all -> children(all, "license"))
                .map(each -> text(each, "name"))
                .toList();
        Node parent = children(pom, "parent").findFirst().orElse(null);
        if (!names.isEmpty() || parent == null) {
            return names;
        }
        return licenses(text(parent, "groupId"), text(parent, "artifactId"), text(parent, "version"));
    }

    private Path directoryOf(String group) {
        return repository.resolve(group.replace('.', '/'));
    }

    private static Stream<Node> children(Node node, String name) {
        return Stream.iterate(node.getFirstChild(), Objects::nonNull, Node::getNextSibling)
                .filter(child -> child.getNodeName().equals(name));
    }

    private static String text(Node node, String child) {
        return children(node, child)
                .map(Node::getTextContent)
                .findFirst()
                .orElse("")
                .strip()
                .replaceAll("\\s+", " ");
    }

    /** Returns null if no entry has this file name. */
    private static Path onClassPath(String file) throws Exception {
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (Path.of(entry).endsWith(file)) {
                return Path.of(entry).toRealPath();
            }
        }
        return null;
    }
}
