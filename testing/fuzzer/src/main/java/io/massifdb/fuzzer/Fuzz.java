package io.massifdb.fuzzer;

import io.massifdb.fuzzer.cases.Budget;
import io.massifdb.fuzzer.cases.Case;
import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Tree;
import io.massifdb.fuzzer.compare.Comparison.Verdict;
import io.massifdb.fuzzer.compare.Server;
import io.massifdb.fuzzer.cross.CrossCampaign;
import io.massifdb.fuzzer.dml.DmlComparison;
import io.massifdb.fuzzer.interleaving.InterleavingCampaign;
import io.massifdb.fuzzer.interleaving.InterleavingSite;
import io.massifdb.fuzzer.orm.OrmCampaign;
import io.massifdb.fuzzer.query.Dialect;
import io.massifdb.fuzzer.query.Form;
import io.massifdb.fuzzer.query.FormGenerator;
import io.massifdb.fuzzer.query.Metamorphosis;
import io.massifdb.fuzzer.query.Pair;
import io.massifdb.fuzzer.query.Pair.Finding;
import io.massifdb.fuzzer.query.QueryGenerator;
import io.massifdb.fuzzer.query.SchemaGenerator;
import io.massifdb.fuzzer.query.SelfComparison;
import io.massifdb.fuzzer.query.Shrinker;
import io.massifdb.sqllogictest.everyday.QueryFile;
import io.massifdb.sqllogictest.everyday.QueryLog;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `fuzz`: generated statements on MassifDB and on PostgreSQL, compared.
///
/// A seed makes a row of batches, a batch a schema and cases on it; batch N of a seed is the same
/// whatever ran before. A difference that nothing allows is made small and printed as a script that
/// both psql and the shell take; of one kind only the first in a batch is. What is allowed, and
/// why, is said by [Comparison] and [KnownDifferences].
///
/// Without a PostgreSQL the answers of MassifDB are compared with each other ([SelfComparison]).
///
/// With `--dml` the cases change rows and build on each other ([DmlComparison]).
///
/// With `--schemas` each case has a schema that crosses features ([CrossCampaign]).
///
/// With `--interleavings` several connections take turns ([InterleavingCampaign]).
///
/// With `--orm` or `--query-file` the rows read are compared too ([OrmCampaign]).
///
/// Exit code 0: no difference; 1: some; 2: bad usage; 3: no difference, but too many rows read.
@Command(
    name = "fuzz",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Runs generated statements on MassifDB and PostgreSQL and compares the answers.",
    footer = {
      "",
      "The databases get a schema called fuzz, which is dropped first.",
      "--schemas drops and creates the databases fuzz_case and fuzz_copy",
      "and the roles fuzz_ann, fuzz_bob and fuzz_eve.",
      "",
      "--orm and --query-file need databases that nobody else uses meanwhile.",
      "They exit with 3 if all answers agree but a query reads too many rows.",
      "In a query file a statement ends with a line that ends in a semicolon.",
      "A line '-- name: NAME' starts a query: its statements run in a transaction",
      "that is rolled back, and the last one is compared. Statements before the",
      "first name run once. Without names every statement is a query. If ORDER BY",
      "or LIMIT leaves ties, the servers must agree once the ties are broken."
    })
public final class Fuzz implements Callable<Integer> {
  private static final int CASES_PER_BATCH = 100;

  /// In a run without `--forms`, one in this many cases is generated from a form.
  private static final int CASES_PER_FORM = 5;

  @Option(names = "--url", required = true, paramLabel = "JDBC-URL", description = "MassifDB.")
  private String url = "";

  @Option(
      names = "--postgres-url",
      paramLabel = "JDBC-URL",
      description =
          "PostgreSQL 15 or 18, as MassifDB reports, with the same locale. Without one MassifDB"
              + " is compared with itself: the same asked in two ways, the same query under other"
              + " plans.")
  private @Nullable String postgresUrl;

  @Option(names = "--seed", paramLabel = "N", description = "Default 1.")
  private long seed = 1;

  @Option(names = "--queries", paramLabel = "K", description = "How many cases (default 1000).")
  private int queries = 1000;

  @Option(
      names = "--seconds",
      paramLabel = "S",
      description =
          "Generate cases for this long, whatever number --queries, --schemas or --interleavings"
              + " gives.")
  private @Nullable Integer seconds;

  @Option(names = "--batch", paramLabel = "N", description = "The first batch (default 0).")
  private int firstBatch;

  @Option(
      names = "--dml",
      description =
          "Generate upserts, MERGE, COPY, data-modifying CTEs and cascades. Compare the tables and"
              + " run CHECK TABLE after each. Needs --postgres-url.")
  private boolean dml;

  @Option(
      names = "--forms",
      split = ",",
      paramLabel = "FORM",
      description =
          "Generate only cases of these forms: ${COMPLETION-CANDIDATES}. Needs --postgres-url.")
  private List<Form> forms = new ArrayList<>();

  @Option(names = "--missing", description = "Use what MassifDB has not yet, too.")
  private boolean missing;

  @Option(
      names = "--kinds",
      paramLabel = "REGEX",
      description = "Make small and print only differences of kinds in which this is found.")
  private Pattern kinds = Pattern.compile("");

  @Option(names = "--no-shrink", description = "Print differences as they were found.")
  private boolean noShrink;

  @Option(
      names = "--interleavings",
      paramLabel = "N",
      description =
          "Generate N cases in which two to four connections run DML, locks and DDL step by step."
              + " Each is a batch. The connections go to the hosts of --url in turn. Needs"
              + " --postgres-url.")
  private @Nullable Integer interleavings;

  @Option(
      names = "--orm",
      description =
          "Generate the queries of ORMs on indexed tables. Also report, with both plans, each for"
              + " which MassifDB reads more than 200 rows and over ten times as many as PostgreSQL."
              + " Needs --postgres-url.")
  private boolean orm;

  @Option(
      names = "--query-file",
      paramLabel = "FILE",
      description =
          "Check the queries of a file as --orm does, on tables that you have loaded into both"
              + " databases.")
  private @Nullable Path queryFile;

  @Option(
      names = "--log-format",
      description =
          "The query file is a log that PostgreSQL wrote with log_statement = all. Of the queries"
              + " that differ only in values, the first is checked.")
  private boolean logFormat;

  @Option(
      names = "--answers-only",
      description = "With --orm or --query-file: do not count the rows read, which is faster.")
  private boolean answersOnly;

  @Mixin private CrossCampaign.Options crossed = new CrossCampaign.Options();

  private final PrintStream out;
  private final Map<String, Integer> allowed = new TreeMap<>();
  private final Map<String, Integer> different = new TreeMap<>();

  /// picocli needs an instance to describe the options of a mixin.
  Fuzz() {
    this(System.out);
  }

  Fuzz(PrintStream out) {
    this.out = out;
  }

  /// Runs the command and ends the process with its exit code.
  public static void main(String... arguments) {
    System.exit(run(new PrintStream(System.out, true, StandardCharsets.UTF_8), arguments));
  }

  /// Runs the command and returns its exit code.
  public static int run(PrintStream out, String... arguments) {
    CommandLine line = new CommandLine(new Fuzz(out));
    line.setOut(new PrintWriter(out, true, StandardCharsets.UTF_8));
    line.setErr(new PrintWriter(System.err, true, StandardCharsets.UTF_8));
    line.setExecutionExceptionHandler((failure, command, _) -> {
      if (!(failure instanceof SQLException || failure instanceof UncheckedIOException)) {
        throw failure;
      }
      command.getErr().println("fuzz: " + failure.getMessage());
      return CommandLine.ExitCode.SOFTWARE;
    });
    return line.execute(arguments);
  }

  @Override
  public Integer call() throws SQLException, IOException {
    if (logFormat && queryFile == null) {
      System.err.println("fuzz: --log-format needs --query-file");
      return CommandLine.ExitCode.USAGE;
    }
    if (seconds != null && (seconds < 1 || queryFile != null)) {
      System.err.println("fuzz: --seconds must be positive and does not go with --query-file");
      return CommandLine.ExitCode.USAGE;
    }
    if (orm || queryFile != null) {
      return compareRowsRead();
    }
    if (answersOnly) {
      System.err.println("fuzz: --answers-only needs --orm or --query-file");
      return CommandLine.ExitCode.USAGE;
    }
    if (interleavings != null) {
      return interleave(interleavings);
    }
    if (crossed.schemas != 0) {
      return crossFeatures();
    }
    if (!forms.isEmpty() && (dml || postgresUrl == null)) {
      System.err.println("fuzz: --forms needs --postgres-url and does not go with --dml");
      return CommandLine.ExitCode.USAGE;
    }
    if (dml) {
      return compareDml();
    }
    Budget budget = budget(queries);
    for (int batch = firstBatch; budget.hasMore(); batch++) {
      if (postgresUrl == null) {
        try (SelfComparison self = new SelfComparison(new Server(url, Server.properties()))) {
          batch(batch, self, budget);
        }
      } else {
        try (Pair pair = pair(batch, postgresUrl)) {
          batch(batch, pair, budget);
        }
      }
    }
    out.println(budget.summary(seed, "cases"));
    allowed.forEach((why, count) -> out.printf("  allowed: %s: %d%n", why, count));
    different.forEach((kind, count) -> out.printf("  DIFFERENT: %s: %d%n", kind, count));
    return different.isEmpty() ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
  }

  private Budget budget(int cases) {
    return new Budget(cases, seconds == null ? null : Duration.ofSeconds(seconds));
  }

  private int compareRowsRead() throws SQLException {
    if (postgresUrl == null
        || dml
        || missing
        || !forms.isEmpty()
        || interleavings != null
        || crossed.schemas != 0) {
      System.err.println(
          "fuzz: --orm and --query-file need --postgres-url and take none of --dml, --forms,"
              + " --missing, --interleavings and --schemas");
      return CommandLine.ExitCode.USAGE;
    }
    OrmCampaign campaign = new OrmCampaign(postgresUrl, url, kinds, !answersOnly, out);
    if (queryFile == null) {
      return campaign.generate(seed, firstBatch, budget(queries), !noShrink);
    }
    QueryFile file;
    try {
      String text = Files.readString(queryFile);
      file = logFormat ? QueryLog.parse(text) : QueryFile.parse(text);
    } catch (IOException | IllegalArgumentException e) {
      System.err.println("fuzz: cannot read " + queryFile + ": " + e);
      return CommandLine.ExitCode.USAGE;
    }
    if (file.queries().isEmpty()) {
      System.err.println("fuzz: " + queryFile + " holds no query");
      return CommandLine.ExitCode.USAGE;
    }
    return campaign.replay(file);
  }

  private int interleave(int cases) throws SQLException {
    if (cases < 1
        || postgresUrl == null
        || dml
        || missing
        || !forms.isEmpty()
        || crossed.schemas != 0) {
      System.err.println(
          "fuzz: --interleavings must be positive, needs --postgres-url and takes none of --dml,"
              + " --forms, --missing and --schemas");
      return CommandLine.ExitCode.USAGE;
    }
    try (InterleavingSite postgres = new InterleavingSite(postgresUrl);
        InterleavingSite massif = new InterleavingSite(url)) {
      return new InterleavingCampaign(postgres, massif, kinds, noShrink ? 0 : crossed.attempts, out)
              .run(seed, firstBatch, budget(cases))
          ? CommandLine.ExitCode.OK
          : CommandLine.ExitCode.SOFTWARE;
    }
  }

  private int crossFeatures() throws SQLException, IOException {
    if (postgresUrl == null || dml || missing || !forms.isEmpty()) {
      System.err.println(
          "fuzz: --schemas needs --postgres-url and takes none of --dml, --forms and --missing");
      return CommandLine.ExitCode.USAGE;
    }
    if (crossed.schemas < 0 || (crossed.sample != 0 && crossed.sample < 3)) {
      System.err.println("fuzz: --schemas must be positive, and --sample 0 or at least 3");
      return CommandLine.ExitCode.USAGE;
    }
    return new CrossCampaign(crossed, seed, kinds, !noShrink, out)
            .run(postgresUrl, url, firstBatch, budget(crossed.schemas))
        ? CommandLine.ExitCode.OK
        : CommandLine.ExitCode.SOFTWARE;
  }

  private int compareDml() throws SQLException {
    if (postgresUrl == null || missing || !kinds.pattern().isEmpty()) {
      System.err.println(
          "fuzz: --dml needs --postgres-url and takes neither --missing nor --kinds");
      return CommandLine.ExitCode.USAGE;
    }
    try (Server expected = new Server(postgresUrl, Server.properties());
        Server actual = new Server(url, Server.properties())) {
      DmlComparison comparison = new DmlComparison(expected, actual, seed, out);
      Budget budget = budget(queries);
      for (int batch = firstBatch; budget.hasMore(); batch++) {
        comparison.batch(batch, CASES_PER_BATCH, budget);
      }
      out.println(budget.summary(seed, "cases"));
      comparison.counts().forEach((what, count) -> out.printf("  %s: %d%n", what, count));
      return comparison.foundDifferences()
          ? CommandLine.ExitCode.SOFTWARE
          : CommandLine.ExitCode.OK;
    }
  }

  private Pair pair(int batch, String postgres) {
    Server massif = new Server(url, Server.properties());
    massif.useTenantGroups(seed % 2 == 0);
    return new Pair(new Server(postgres, Server.properties()), massif, timeZone(batch));
  }

  private static String timeZone(int batch) {
    return batch % 3 == 2 ? "America/New_York" : "UTC";
  }

  private void batch(int batch, SelfComparison self, Budget budget) throws SQLException {
    Dialect dialect = Dialect.read(missing);
    SchemaGenerator schema = new SchemaGenerator(Choices.of(seed, batch * 1000L));
    Tree.Listed script = schema.script();
    self.create(script, timeZone(batch));
    if (batch % 2 == 1) {
      self.spread(schema.tables());
    }
    for (int i = 0; i < CASES_PER_BATCH && budget.take(); i++) {
      Choices choices = Choices.of(seed, batch * 1000L + i + 1);
      QueryGenerator generator = new QueryGenerator(choices, dialect, schema.tables(), false);
      Metamorphosis[] ways = Metamorphosis.values();
      Optional<SelfComparison.Finding> finding =
          i % 2 == 0
              ? self.metamorphosis(ways[i / 2 % ways.length], generator.parts())
              : i % 6 == 1 ? self.throughView(generator.top()) : self.plans(i / 2, generator.top());
      if (finding.isPresent()) {
        SelfComparison.Finding found = finding.get();
        different.merge(found.name() + ": " + found.kind(), 1, Integer::sum);
        out.printf("---- seed %d batch %d case %d: %s%n", seed, batch, i, found.name());
        out.print(script.text() + ";\n" + found.script());
        out.println("-- one way:   " + found.first().text().replace("\n", "\n--   "));
        out.println("-- the other: " + found.second().text().replace("\n", "\n--   "));
      }
    }
  }

  private void batch(int batch, Pair pair, Budget budget) throws SQLException {
    Dialect dialect = Dialect.read(missing);
    SchemaGenerator schema = new SchemaGenerator(Choices.of(seed, batch * 1000L));
    Tree.Listed script = schema.script();
    Optional<Finding> broken = pair.create(script);
    if (broken.isPresent()) {
      different.merge(broken.get().kind(), 1, Integer::sum);
      report(batch, -1, broken.get(), script.text() + ";\n");
      return;
    }
    Set<String> seen = new HashSet<>();
    for (int i = 0; i < CASES_PER_BATCH && budget.take(); i++) {
      Choices choices = Choices.of(seed, batch * 1000L + i + 1);
      Case tested =
          !forms.isEmpty() || i % CASES_PER_FORM == 0
              ? new FormGenerator(choices, dialect, schema.tables())
                  .of(choices.of(forms.isEmpty() ? Form.all(pair.knowsNewerSql()) : forms))
              : new QueryGenerator(choices, dialect, schema.tables(), choices.percent(10)).top();
      Optional<Finding> finding = pair.run(tested);
      if (finding.isEmpty()) {
        continue;
      }
      judge(batch, i, pair, script, tested, finding.get(), seen);
    }
  }

  private void judge(
      int batch,
      int number,
      Pair pair,
      Tree.Listed script,
      Case tested,
      Finding finding,
      Set<String> seen)
      throws SQLException {
    switch (finding.verdict()) {
      case Verdict.Same _ -> {}
      case Verdict.Allowed reason -> allowed.merge(reason.why(), 1, Integer::sum);
      case Verdict.Different kind -> {
        different.merge(kind.kind(), 1, Integer::sum);
        if (!kinds.matcher(kind.kind()).find() || !seen.add(kind.kind())) {
          return;
        }
        if (noShrink) {
          report(batch, number, finding, tested.statements().text() + ";\n");
          return;
        }
        Shrinker.Small small = new Shrinker(pair).shrink(script, tested, kind.kind());
        pair.create(small.schema());
        Finding smaller = pair.run(small.tested()).orElse(finding);
        report(batch, number, smaller, small.text());
        pair.create(script);
      }
    }
  }

  private void report(int batch, int number, Finding finding, String script) {
    out.printf("---- seed %d batch %d case %d: %s%n", seed, batch, number, finding.kind());
    out.print(script);
    out.println("-- PostgreSQL: " + finding.expected().text().replace("\n", "\n--   "));
    out.println("-- MassifDB:   " + finding.actual().text().replace("\n", "\n--   "));
  }
}
