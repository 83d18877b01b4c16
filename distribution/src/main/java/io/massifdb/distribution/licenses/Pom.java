package io.massifdb.distribution.licenses;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/// The coordinates of an artifact, and the names of the licences that it declares or inherits.
record Pom(String group, String artifact, String version, List<String> licenses) {
  /// Reads the pom beside a jar of a Maven repository.
  static Pom of(Path jar) throws IOException {
    Path folder = up(jar, 1);
    String version = folder.getFileName().toString();
    String artifact = up(folder, 1).getFileName().toString();
    Element project = read(folder.resolve(artifact + "-" + version + ".pom"));
    String group =
        child(project, "groupId")
            .map(Pom::text)
            .orElseGet(() -> text(child(project, "parent").orElseThrow(), "groupId"));
    Path repository = up(folder, 2 + group.split("\\.").length);
    return new Pom(group, artifact, version, licenses(project, repository));
  }

  String coordinates() {
    return group + ":" + artifact + ":" + version;
  }

  private static List<String> licenses(Element project, Path repository) throws IOException {
    Optional<Element> licenses = child(project, "licenses");
    if (licenses.isPresent()) {
      return children(licenses.get(), "license").stream().map(it -> text(it, "name")).toList();
    }
    Optional<Element> parent = child(project, "parent");
    if (parent.isEmpty()) {
      return List.of();
    }
    String artifact = text(parent.get(), "artifactId");
    String version = text(parent.get(), "version");
    Path file =
        repository
            .resolve(text(parent.get(), "groupId").replace('.', '/'), artifact, version)
            .resolve(artifact + "-" + version + ".pom");
    return licenses(read(file), repository);
  }

  private static Element read(Path file) throws IOException {
    try {
      DocumentBuilderFactory parsers = DocumentBuilderFactory.newDefaultInstance();
      parsers.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
      return parsers.newDocumentBuilder().parse(file.toFile()).getDocumentElement();
    } catch (ParserConfigurationException | SAXException e) {
      throw new IOException("could not read " + file + ": " + e.getMessage(), e);
    }
  }

  private static List<Element> children(Element parent, String name) {
    List<Element> found = new ArrayList<>();
    for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
      if (node instanceof Element element && element.getTagName().equals(name)) {
        found.add(element);
      }
    }
    return found;
  }

  private static Optional<Element> child(Element parent, String name) {
    return children(parent, name).stream().findFirst();
  }

  private static String text(Element parent, String name) {
    return child(parent, name).map(Pom::text).orElse("");
  }

  private static String text(Element element) {
    return element.getTextContent().strip().replaceAll("\\s+", " ");
  }

  private static Path up(Path path, int levels) {
    return levels == 0 ? path : up(requireNonNull(path.getParent()), levels - 1);
  }
}
