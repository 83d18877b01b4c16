package io.massifdb.importer;

import io.massifdb.importer.Vocabulary.Kind;
import java.sql.SQLWarning;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.postgresql.util.PSQLWarning;
import org.postgresql.util.ServerErrorMessage;

/// Finds what the bodies of routines need and the target lacks. A dump creates routines without a
/// look at their bodies, so they would fail only when the application calls them.
///
/// The target plans each statement with the types of its variables. [BodyNames] covers the rest.
final class RoutineBodies {
  private static final int ROUTINES_NAMED = 10;
  private static final String UNCHECKED = "01000";

  /// A feature, a syntax, a cast or the form of a constant.
  private static final String LACKING_STATES = "0A000|42601|42846|22(?!012)...";

  private static final String UNKNOWN_NAME_STATES = "0A000|42883|42704|42P01|3F000";

  private static final Pattern MISSING =
      Pattern.compile("(relation|schema|type) \"(.*?)(?:\\[])?\" does not exist", Pattern.DOTALL);
  private static final Pattern MISSING_ROUTINE =
      Pattern.compile("(?:function|procedure) ([^(]*)\\(.* does not exist", Pattern.DOTALL);
  private static final Pattern MISSING_COLUMN =
      Pattern.compile("(?:column|field|table) \"?(?:\\w+\\.)?(\\w+)");
  private static final Pattern LINE = Pattern.compile(" line (\\d+) at [^\"]*$");

  /// The target has these system columns only in some places, such as not in a trigger's rows.
  private static final Set<String> SPECIAL_COLUMNS = Set.of("ctid", "xmin", "xmax", "cmin", "cmax");

  private enum Verdict {
    /// The source has what the statement needs.
    LACKING,
    /// It likely fails at the source too, or is never reached.
    DOUBTFUL,
    /// It depends on something that exists only while the routine runs.
    UNCHECKED
  }

  private record Routine(
      String signature, String schema, String name, String body, String definition) {
    /// The target checks a body only if it differs from the one that it has.
    String redefinition() {
      return definition.replaceFirst("\\$\\w+\\$\\s*$", "\n$0");
    }
  }

  /// @param line of the body, or 0
  private record Fault(String state, String message, int line) {}

  private final Trial trial;
  private final Constants constants;
  private final Report report;
  private final Predicate<String> trusted;
  private final Vocabulary atSource;
  private final Vocabulary atTarget;
  private final Map<String, Boolean> failedProbes = new HashMap<>();
  private final Set<String> unchecked = new TreeSet<>();

  private RoutineBodies(
      Server source, Trial trial, Constants constants, Set<String> trusted, Report report)
      throws ImportException {
    this.trial = trial;
    this.constants = constants;
    this.report = report;
    this.trusted =
        signature ->
            trusted.stream()
                .anyMatch(name ->
                    signature.startsWith(name + "(")
                        || signature.startsWith("public." + name + "("));
    atSource = new Vocabulary(source);
    atTarget = new Vocabulary(trial.target());
  }

  /// @param trial has the whole schema in its open transaction
  /// @param trusted the routines whose faults do not block
  static void check(
      Server source, Trial trial, Constants constants, Set<String> trusted, Report report)
      throws ImportException {
    // The target resolves a standard body when the routine is created.
    List<Routine> routines =
        source
            .rows(
                """
                SELECT p.oid::regprocedure::text, nspname, proname, prosrc, pg_get_functiondef(p.oid)
                FROM pg_proc p JOIN pg_namespace n ON n.oid = pronamespace JOIN pg_language l ON l.oid = prolang
                WHERE %s AND lanname IN ('sql', 'plpgsql') AND prosqlbody IS NULL AND NOT EXISTS (
                  SELECT FROM pg_depend WHERE classid = p.tableoid AND objid = p.oid AND deptype IN ('e', 'i'))
                ORDER BY 2, 1\
                """
                    .formatted(source.scope().schemas()))
            .stream()
            .map(row -> new Routine(row.get(0), row.get(1), row.get(2), row.get(3), row.get(4)))
            .filter(routine -> !trial.hasRefused(routine.name()))
            .toList();
    if (routines.isEmpty()) {
      return;
    }
    RoutineBodies bodies = new RoutineBodies(source, trial, constants, trusted, report);
    trial
        .target()
        .run("SET LOCAL check_function_bodies = on; SET LOCAL plpgsql.check_statements = on");
    String path = searchPath(source);
    String schema = "";
    for (Routine routine : routines) {
      if (!routine.schema().equals(schema)) {
        schema = routine.schema();
        trial.target().run("SET LOCAL search_path = " + Sql.name(schema) + path);
      }
      bodies.check(routine);
    }
    bodies.reportUnchecked();
  }

  /// A caller may have any search path, so every schema follows those of the usual one.
  private static String searchPath(Server source) throws ImportException {
    List<String> schemas = new ArrayList<>();
    try (Server session = source.unchanged()) {
      schemas.addAll(session.column("SELECT pg_catalog.unnest(pg_catalog.current_schemas(false))"));
    }
    schemas.addAll(
        source.column(
            "SELECT nspname FROM pg_namespace n WHERE "
                + source.scope().schemas()
                + " ORDER BY 1"));
    return schemas.stream().distinct().map(it -> ", " + Sql.name(it)).collect(Collectors.joining());
  }

  private void check(Routine routine) throws ImportException {
    StringBuilder said = new StringBuilder();
    for (Fault fault : faults(routine.redefinition())) {
      if (trial.isConsequence(fault.state(), fault.message())) {
        said.append(fault.message());
        continue;
      }
      String finding = fault.message() + Excerpt.around(routine.body(), place(routine, fault));
      switch (verdict(fault)) {
        case LACKING -> {
          said.append(fault.message());
          lacks(routine, finding);
        }
        case DOUBTFUL ->
            report.warn(routine.signature() + " may fail when it is called: " + finding);
        case UNCHECKED -> unchecked.add(routine.signature());
      }
    }
    constants.refusedIn(routine.body()).forEach(refusal -> lacks(routine, refusal));
    for (BodyNames.Use use : BodyNames.of(routine.body())) {
      String name = use.name().replaceFirst("/\\d+$", "");
      String bare = name.substring(name.lastIndexOf('.') + 1);
      if (isLacking(use.kind(), use.name())
          && said.indexOf(bare) < 0
          && !trial.hasRefused(bare)
          // A type with a modifier looks like a call.
          && !atTarget.has(Kind.TYPE, name)
          && fails(use.probe())) {
        said.append(name);
        lacks(
            routine,
            "the target lacks " + use.description() + Excerpt.around(routine.body(), use.at()));
      }
    }
  }

  private void lacks(Routine routine, String finding) {
    String text = routine.signature() + " would fail when it is called: " + finding;
    if (trusted.test(routine.signature())) {
      report.warn(text);
    } else {
      report.block(text);
      report.warn(
          "change each routine that would fail, or pass --trust-routine if its faulty statement"
              + " never runs");
    }
  }

  private List<Fault> faults(String definition) throws ImportException {
    List<Fault> faults = new ArrayList<>();
    trial.attempt(
        definition,
        notice -> addWarning(notice, faults),
        failure -> faults.add(new Fault(failure.sqlState(), failure.text(), 0)));
    return faults;
  }

  private static void addWarning(SQLWarning notice, List<Fault> faults) {
    ServerErrorMessage message =
        notice instanceof PSQLWarning known ? known.getServerErrorMessage() : null;
    Matcher line =
        LINE.matcher(message == null ? "" : Objects.requireNonNullElse(message.getWhere(), ""));
    if (message != null && line.find()) {
      faults.add(
          new Fault(
              String.valueOf(message.getSQLState()),
              "the target says: " + Server.describe(message),
              Integer.parseInt(line.group(1))));
    }
  }

  /// The offset in the body, or -1.
  private static int place(Routine routine, Fault fault) {
    int start = 0;
    for (int line = 1; line < fault.line(); line++) {
      start = routine.body().indexOf('\n', start) + 1;
    }
    int mentioned = Excerpt.mentioned(routine.body(), start, fault.message());
    return mentioned < 0 && fault.line() > 0 ? start : mentioned;
  }

  private Verdict verdict(Fault fault) {
    Matcher object = MISSING.matcher(fault.message());
    Matcher routine = MISSING_ROUTINE.matcher(fault.message());
    Matcher column = MISSING_COLUMN.matcher(fault.message());
    boolean lacking;
    if (fault.state().equals(UNCHECKED)) {
      return Verdict.UNCHECKED;
    } else if (object.find()) {
      Kind kind = Kind.valueOf(object.group(1).toUpperCase(Locale.ROOT));
      return isLacking(kind, object.group(2)) ? Verdict.LACKING : Verdict.UNCHECKED;
    } else if (routine.find()) {
      String name = routine.group(1).replace("\"", "");
      lacking =
          atSource.has(Kind.BUILT_IN, name) || isLacking(Kind.ROUTINE, name) || isSyntax(name);
    } else if (fault.state().matches("42703|42P01") && column.find()) {
      lacking =
          SPECIAL_COLUMNS.contains(column.group(1))
              || isLacking(Kind.COLUMN, column.group(1))
              || atSource.has(Kind.BUILT_IN, column.group(1));
    } else {
      lacking = fault.state().matches(LACKING_STATES + "|42883|42704");
    }
    return lacking ? Verdict.LACKING : Verdict.DOUBTFUL;
  }

  /// These look like functions, but only the grammar of newer versions knows them.
  private static boolean isSyntax(String name) {
    return name.matches("json(_\\w+)?|merge_action");
  }

  private boolean isLacking(Kind kind, String name) {
    return atSource.has(kind, name) && !atTarget.has(kind, name);
  }

  /// The target's catalog does not list all that the target knows.
  private boolean fails(String probe) throws ImportException {
    if (!failedProbes.containsKey(probe)) {
      failedProbes.put(
          probe, faults(probe).stream().anyMatch(it -> it.state().matches(UNKNOWN_NAME_STATES)));
    }
    return failedProbes.getOrDefault(probe, false);
  }

  private void reportUnchecked() {
    if (!unchecked.isEmpty()) {
      report.warn(
          "test these routines at the target, since only the names were checked in statements that"
              + " depend on computed SQL, or on tables and types that only a call knows: "
              + unchecked.stream().limit(ROUTINES_NAMED).collect(Collectors.joining(", "))
              + (unchecked.size() > ROUTINES_NAMED
                  ? ", and " + (unchecked.size() - ROUTINES_NAMED) + " more"
                  : ""));
    }
  }
}
