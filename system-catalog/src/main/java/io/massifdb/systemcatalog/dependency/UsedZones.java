package io.massifdb.systemcatalog.dependency;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.routine.RoutineParameter;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.zone.ZoneDatabase;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.bind.context.Variables;
import io.massifdb.sqlfrontend.plpgsql.Headings;
import io.massifdb.sqlfrontend.plpgsql.PlParser;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Finds the time zones whose rules can change the values of generated columns and expressions. It
/// errs on the side of too many, which costs a REINDEX, where too few would cost wrong results.
final class UsedZones {
  private static final Set<TypeKind> ZONED =
      Set.of(TypeKind.TIMESTAMPTZ, TypeKind.TIMETZ, TypeKind.TSTZRANGE, TypeKind.TSTZMULTIRANGE);

  /// What lets a routine's body take a zone from any text. A type can stand in a cast, a
  /// declaration or a list of columns, so the source is searched and not its syntax trees.
  private static final Pattern READS_ZONES =
      Pattern.compile(
          "(?i)\\b(timestamptz|timetz|with\\s+time\\s+zone|tstz(multi)?range|jsonb_path_\\w+_tz"
              + "|jsonb?_populate_record\\w*|set\\s+(local\\s+|session\\s+)?time\\s*zone)\\b"
              + "|%\\s*(row)?type\\b");

  private static final Pattern WORD = Pattern.compile("[A-Za-z][\\w/+-]*");

  private final TableDescriptor table;
  private final CatalogSnapshot catalog;
  private final Set<Integer> seen = new HashSet<>();
  private final List<String> names = new ArrayList<>();
  private boolean all;

  private UsedZones(TableDescriptor table, CatalogSnapshot catalog) {
    this.table = table;
    this.catalog = catalog;
  }

  /// Returns this node's fingerprint of the zones that the generated columns name, or of all zones
  /// if they compute a name or a statement. It is empty if they depend on no rules.
  static String fingerprint(
      TableDescriptor table, List<ColumnDescriptor> columns, CatalogSnapshot catalog) {
    if (columns.isEmpty()) {
      return "";
    }
    UsedZones zones = new UsedZones(table, catalog);
    columns.forEach(zones::add);
    if (zones.all) {
      return ZoneDatabase.fingerprint();
    }
    return zones.names.isEmpty() ? "" : ZoneDatabase.fingerprintOf(zones.names);
  }

  private void add(ColumnDescriptor column) {
    if (!column.isGenerated() || !seen.add(column.id())) {
      return;
    }
    Definition definition = Definition.of(table, column.id());
    try {
      add(ReachedCode.of(definition, catalog));
    } catch (SqlException _) {
      // A definition that an earlier release has left broken computes no values.
      Work.checkpoint();
    }
    StoredText.ownColumns(definition.text())
        .forEach(id -> table.findColumn(id).ifPresent(this::add));
  }

  private void add(ReachedCode code) {
    code.calls().forEach(this::add);
    // A definition itself stores its times with their offsets, and converts no text into one.
    if (code.routines().isEmpty()) {
      return;
    }
    all = all || code.isDynamic() || Each.any(code.routines(), this::mayReadZones);
    code.routines().stream()
        .flatMap(it -> it.options().settings().stream())
        .filter(it -> it.name().equalsIgnoreCase("timezone"))
        .forEach(it -> names.add(it.value()));
    for (String text : code.strings()) {
      // Its place may make a constant a timestamp without any cast.
      if (text.chars().anyMatch(Character::isDigit)) {
        WORD.matcher(text).results().map(MatchResult::group).forEach(names::add);
      }
    }
  }

  private void add(Expr.Call call) {
    List<Expr> arguments = call.arguments();
    Expr zone =
        switch (call.simpleName()) {
          case "timezone", "to_timestamp" -> arguments.size() == 2 ? arguments.getFirst() : null;
          case "date_trunc", "date_add", "date_subtract" ->
              arguments.size() == 3 ? arguments.getLast() : null;
          case "generate_series" -> arguments.size() == 4 ? arguments.getLast() : null;
          case "make_timestamptz" -> arguments.size() == 7 ? arguments.getLast() : null;
          case "set_config" -> arguments.size() == 3 ? arguments.get(1) : null;
          default -> null;
        };
    while (zone instanceof Expr.Cast cast) {
      zone = cast.operand();
    }
    if (zone instanceof Expr.Literal literal) {
      names.add(literal.text());
    } else if (zone != null) {
      all = true;
    }
  }

  /// Whether the routine may convert text, which can name any zone, into a time.
  private boolean mayReadZones(RoutineDescriptor routine) {
    return READS_ZONES.matcher(routine.body().source()).find()
        || Each.any(
            catalog.types(routine.databaseId()),
            it -> isZoned(it.type()) && PolicyTranslation.mayUse(routine, it))
        || (routine.body().language().equals("plpgsql") && assignsZoned(routine));
  }

  /// PL/pgSQL converts text as it assigns or returns a value.
  private static boolean assignsZoned(RoutineDescriptor routine) {
    if (isZoned(routine.result())) {
      return true;
    }
    List<RoutineParameter> parameters = routine.parameters();
    return Each.any(parameters, it -> isZoned(it.type()))
        && Each.any(
            PlParser.parse(
                    routine.body().source(),
                    Headings.of(routine),
                    Variables.Precedence.NEITHER,
                    false)
                .assigned(),
            slot -> slot < parameters.size() && isZoned(parameters.get(slot).type()));
  }

  private static boolean isZoned(SqlType type) {
    return PolicyTranslation.withParts(type).anyMatch(it -> ZONED.contains(it.kind()));
  }
}
