package io.massifdb.distribution;

import static io.massifdb.distribution.Markdown.prose;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Documents name types, files and modules that exist.
class DocumentsTest {
  /// A type in backquotes, with members or nested types after it: `Raft.Node#step(x)`.
  private static final Pattern TYPE =
      Pattern.compile("`(?:[a-z][a-z0-9]*\\.)*([A-Z][a-z0-9]+[A-Za-z0-9]*)(?:[.#(][^`]*)?`");

  private static final Pattern LINK_TO_HEADING = Pattern.compile("\\]\\(([^):#\\s]*)#([^)]*)\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
  private static final Pattern DECLARATION =
      Pattern.compile("\\b(?:class|interface|record|enum)\\s+([A-Z][A-Za-z0-9]*)");

  /// Words in backquotes that are somebody else's types, or no types at all.
  private static final Set<String> FOREIGN =
      Set.of(
          "AssertionError",
          "CompletableFuture",
          "Condition",
          "DataSource",
          "Instant",
          "Javadoc",
          "Makefile",
          "Dockerfile",
          "Random",
          "ReentrantLock",
          "RelNode",
          "RexNode",
          "RocksDB",
          "SqlNode",
          "SqlValidator",
          "String",
          "Thread",
          "VolcanoPlanner",
          "HashMap",
          "LinkedHashMap",
          "ServiceLoader",
          "TreeMap",
          "ForkJoinPool");

  @Test
  void typesNamedInTheArchitectureExist() {
    Set<String> known = declaredTypes();
    List<String> wrong = new ArrayList<>();
    for (String document :
        List.of(
            "ARCHITECTURE.md",
            "CONTRIBUTING.md",
            "docs/glossary.md",
            "docs/internals.md",
            "docs/testing.md",
            "docs/transactions/protocol.md")) {
      Path file = Repository.root().resolve(document);
      if (Files.isRegularFile(file)) {
        typesIn(file).stream()
            .filter(type -> !known.contains(type))
            .forEach(type -> wrong.add(document + ": " + type));
      }
    }
    assertThat(wrong).isEmpty();
  }

  @Test
  void linksLeadToFiles() {
    List<String> wrong = new ArrayList<>();
    for (Path file : Repository.files(".md")) {
      for (Path target : Markdown.linkedFiles(file)) {
        if (!Files.exists(target)) {
          wrong.add(Repository.name(file) + ": " + Repository.name(target));
        }
      }
    }
    assertThat(wrong).isEmpty();
  }

  /// A page of the archive names a source file in backquotes instead of linking to it.
  @Test
  void linksOfTheArchiveStayInsideIt() {
    Path root = Repository.root();
    List<String> includes =
        Pattern.compile("<include>(.*)</include>")
            .matcher(Repository.read(root.resolve("distribution/src/main/assembly/archive.xml")))
            .results()
            .map(include -> include.group(1))
            .flatMap(glob -> Stream.of(glob, glob.replace("/**", "")))
            .toList();
    PathMatcher archived =
        root.getFileSystem().getPathMatcher("glob:{" + String.join(",", includes) + "}");
    List<String> wrong = new ArrayList<>();
    for (Path file : Repository.files(".md")) {
      for (Path target : Markdown.linkedFiles(file)) {
        if (archived.matches(root.relativize(file)) && !archived.matches(root.relativize(target))) {
          wrong.add(Repository.name(file) + ": " + Repository.name(target));
        }
      }
    }
    assertThat(archived.matches(Path.of("docs", "install.md"))).isTrue();
    assertThat(wrong).isEmpty();
  }

  @Test
  void linksLeadToHeadings() {
    List<String> wrong = new ArrayList<>();
    for (Path file : Repository.files(".md")) {
      for (MatchResult link : LINK_TO_HEADING.matcher(prose(file)).results().toList()) {
        Path page = link.group(1).isEmpty() ? file : file.resolveSibling(link.group(1));
        if (!Files.isRegularFile(page) || !anchors(page).contains(link.group(2))) {
          wrong.add(Repository.name(file) + ": " + link.group(1) + "#" + link.group(2));
        }
      }
    }
    assertThat(wrong).isEmpty();
  }

  @Test
  void everyDecisionHasAStatus() {
    Pattern status = Pattern.compile("\\A# .*\\n\\n\\*\\*Status\\.\\*\\* (Accepted|Superseded)\\b");
    assertThat(Repository.files(".md"))
        .filteredOn(file -> Repository.name(file).startsWith("docs/adr/0"))
        .isNotEmpty()
        .filteredOn(file -> !status.matcher(Repository.read(file)).find())
        .as("decisions without the line '**Status.** Accepted.' below their title")
        .isEmpty();
  }

  /// As GitHub derives them from the headings.
  private static List<String> anchors(Path document) {
    return HEADING
        .matcher(prose(document))
        .results()
        .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
        .map(title -> title.replaceAll("[^\\w -]", "").replace(' ', '-'))
        .toList();
  }

  private static Set<String> declaredTypes() {
    Set<String> known = new TreeSet<>(FOREIGN);
    for (Path file : Repository.files(".java")) {
      DECLARATION
          .matcher(Repository.read(file))
          .results()
          .map(match -> match.group(1))
          .forEach(known::add);
    }
    return known;
  }

  private static Set<String> typesIn(Path document) {
    return TYPE.matcher(prose(document))
        .results()
        .map(match -> match.group(1))
        .collect(java.util.stream.Collectors.toCollection(LinkedHashSet::new));
  }
}
