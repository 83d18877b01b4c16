package io.massifdb.distribution;

import static io.massifdb.distribution.Markdown.prose;
import static java.math.RoundingMode.HALF_EVEN;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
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

/// Documents name types and files that exist, and users' pages describe releases.
class DocumentsTest {
  /// A type in backquotes, with members or nested types after it: `Raft.Node#step(x)`.
  private static final Pattern TYPE =
      Pattern.compile("`(?:[a-z][a-z0-9]*\\.)*([A-Z][a-z0-9]+[A-Za-z0-9]*)(?:[.#(][^`]*)?`");

  private static final Pattern LINK_TO_HEADING = Pattern.compile("\\]\\(([^):#\\s]*)#([^)]*)\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
  private static final Pattern DECLARATION =
      Pattern.compile("\\b(?:class|interface|record|enum)\\s+([A-Z][A-Za-z0-9]*)");

  private static final Pattern PAGE_FOR_USERS =
      Pattern.compile(
          "(README|CHANGELOG|SECURITY|examples/README)\\.md|docs/(?!internals/|adr/).*");

  /// Measurements name the commit that they ran on.
  private static final Pattern FIGURES =
      Pattern.compile("(?s)<!-- figures: .*?<!-- end of figures -->");

  private static final Pattern TEST_CLASS =
      Pattern.compile("(?<![@.\\w])[A-Z]\\w*[a-z0-9](Test|IT)\\b");
  private static final Pattern COMMIT =
      Pattern.compile("(?<![\\w.-])(?=\\d*[a-f])(?=[a-f]*\\d)[0-9a-f]{7,10}\\b");
  private static final Pattern UNRELEASED_FORMAT =
      Pattern.compile("(?i)\\b(format|version) ([7-9]|1[0-3])\\b(?!\\.\\d)");
  private static final Pattern PAST_RUN =
      Pattern.compile("(?i)\\b(figures are|that is|are) (of |from )?one run\\b|\\btook \\d");

  /// A row of the README's figures: the load, and our speed over PostgreSQL's.
  private static final Pattern HEADLINE = Pattern.compile("(?m)^\\| (.*) \\| (\\d+\\.\\d+)× \\|$");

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
            "docs/internals/README.md",
            "docs/internals/glossary.md",
            "docs/internals/testing.md",
            "docs/internals/transactions.md")) {
      typesIn(Repository.root().resolve(document)).stream()
          .filter(type -> !known.contains(type))
          .forEach(type -> wrong.add(document + ": " + type));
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
    assertThat(archived.matches(Path.of("docs", "guide", "install.md"))).isTrue();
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

  @Test
  void pagesForUsersNameNoTestsRunsOrUnreleasedBuilds() {
    List<Path> pages =
        Repository.files(".md").stream()
            .filter(file -> PAGE_FOR_USERS.matcher(Repository.name(file)).matches())
            .toList();
    List<String> wrong = new ArrayList<>();
    for (Path page : pages) {
      String text = FIGURES.matcher(prose(page)).replaceAll("");
      Stream.of(TEST_CLASS, COMMIT, UNRELEASED_FORMAT, PAST_RUN)
          .flatMap(pattern -> pattern.matcher(text).results())
          .map(MatchResult::group)
          .forEach(found -> wrong.add(Repository.name(page) + ": " + found));
    }
    assertThat(pages)
        .map(Repository::name)
        .contains("README.md", "docs/guide/limits.md", "docs/performance.md", "docs/sql/copy.md");
    assertThat(wrong).isEmpty();
  }

  @Test
  void theReadmeLinksToTheCommonTasks() {
    assertThat(Repository.read(Repository.root().resolve("README.md")))
        .contains(
            "](docs/guide/install.md)",
            "](docs/operations/backup.md)",
            "](docs/operations/upgrading.md)",
            "](docs/sql/transactions.md#retries)");
  }

  @Test
  void anIndexLinksToEveryPage() {
    Path docs = Repository.root().resolve("docs");
    List<Path> pages = Repository.files(".md").stream().filter(it -> it.startsWith(docs)).toList();
    Set<Path> listed = new TreeSet<>(Set.of(docs.resolve("README.md")));
    pages.stream()
        .filter(page -> page.endsWith("README.md"))
        .forEach(index -> listed.addAll(Markdown.linkedFiles(index)));
    assertThat(pages).isNotEmpty().filteredOn(page -> !listed.contains(page)).isEmpty();
  }

  /// `measure.sh readme` computes them.
  @Test
  void theReadmeHasTheFiguresOfThePages() {
    String readme = Repository.read(Repository.root().resolve("README.md"));
    String page = Repository.read(Repository.root().resolve("docs/performance.md"));
    String table = readme.split("<!-- figures: readme -->|<!-- end of figures -->", -1)[1].strip();
    List<MatchResult> headlines = HEADLINE.matcher(table).results().toList();
    assertThat(headlines).isNotEmpty().hasSize((int) table.lines().count() - 2);
    List<Double> ratios = new ArrayList<>();
    for (MatchResult row : headlines) {
      double ratio = speedRatio(page, row.group(1));
      // As awk's printf rounds. Java's own would round 0.285 the other way.
      BigDecimal rounded = new BigDecimal(ratio).setScale(ratio < 1 ? 2 : 1, HALF_EVEN);
      assertThat(row.group(2)).as(row.group(1)).isEqualTo(rounded.toPlainString());
      ratios.add(rounded.doubleValue());
    }
    assertThat(ratios.reversed()).as("the ratios from the last row up").isSorted();
  }

  /// The two systems' figures stand side by side, or in two rows. Those of TPC-H are times.
  private static double speedRatio(String page, String load) {
    String name = Pattern.quote(load);
    String figure = " \\| ([\\d,.]+)";
    String sideBySide = name + figure + figure;
    String inTwoRows = name + " \\| PostgreSQL" + figure + ".*\n\\|  \\| MassifDB[^|]*?" + figure;
    List<MatchResult> rows =
        Stream.of(sideBySide, inTwoRows)
            .map(row -> Pattern.compile("(?m)^\\| " + row + " \\|"))
            .flatMap(row -> row.matcher(page.replace("**", "")).results())
            .toList();
    assertThat(rows).as("rows of '%s' in docs/performance.md", load).hasSize(1);
    double theirs = Double.parseDouble(rows.getFirst().group(1).replace(",", ""));
    double ours = Double.parseDouble(rows.getFirst().group(2).replace(",", ""));
    return load.startsWith("TPC-H") ? theirs / ours : ours / theirs;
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
