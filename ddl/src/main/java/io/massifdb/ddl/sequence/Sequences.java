package io.massifdb.ddl.sequence;

import static io.massifdb.ddl.DdlContext.last;
import static io.massifdb.expression.SqlException.invalidParameter;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.SequenceOptions;
import java.util.Optional;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// CREATE and ALTER SEQUENCE, and the sequences of columns.
public final class Sequences {
  private Sequences() {}

  public static SchemaChange create(Ddl.CreateSequence statement, DdlContext given) {
    DdlContext context = given.forCreating(statement.name(), statement.temporary());
    SchemaDescriptor schema = context.targetSchema(statement.name());
    String name = last(statement.name());
    if (statement.ifNotExists() && context.isTaken(schema.id(), name)) {
      return SchemaChange.nothing(
          context.catalog(),
          SqlState.DUPLICATE_TABLE.code(),
          "relation \"" + name + "\" already exists, skipping");
    }
    context.requireFree(schema.id(), name);
    SequenceDescriptor sequence =
        created(statement.options(), context.newId().getAsLong(), schema, name, context);
    return stored(
        statement.unlogged() ? sequence.withUnlogged(true) : sequence,
        statement.options(),
        context);
  }

  private static SequenceDescriptor created(
      SequenceOptions options, long id, SchemaDescriptor schema, String name, DdlContext context) {
    SequenceDescriptor sequence = define(options, null, id, schema, name, context);
    SqlIdentifier owner = options.ownedBy();
    return owner == null ? sequence : owned(sequence, owner, context);
  }

  /// Creates the sequence of a serial or identity column.
  public static SequenceDescriptor ofColumn(
      Ddl.ColumnDefinition column,
      SchemaDescriptor schema,
      String name,
      long tableId,
      int columnId,
      DdlContext context) {
    if (!column.type().kind().isInteger()) {
      throw invalidParameter("identity column type must be smallint, integer, or bigint");
    }
    SequenceOptions options = column.sequence();
    SqlIdentifier given = options == null ? null : options.name();
    if (given != null) {
      context.requireFree(schema.id(), last(given));
    }
    Optional<TableDescriptor> table = context.catalog().table(tableId);
    SequenceDescriptor sequence =
        define(
                options == null ? SequenceOptions.NONE : options,
                column.type(),
                context.newId().getAsLong(),
                schema,
                given == null ? name : last(given),
                context)
            .withOwner(table.map(TableDescriptor::owner).orElse(Owner.named(context.user())))
            .ownedBy(tableId, columnId);
    return table.filter(it -> it.declarations().unlogged()).isPresent()
        ? sequence.withUnlogged(true)
        : sequence;
  }

  public static String nextValue(SequenceDescriptor sequence) {
    return StoredText.resolved("nextval(" + StoredText.oid(sequence.id()) + "::regclass)");
  }

  private static SequenceDescriptor define(
      SequenceOptions options,
      @Nullable SqlType columnType,
      long id,
      SchemaDescriptor schema,
      String name,
      DdlContext context) {
    SqlType type = options.type() == null ? columnType : options.type();
    SequenceDescriptor start =
        SequenceDescriptor.ascending(
            id, context.databaseId(), schema.id(), name, Owner.named(context.user()));
    return changed(start, options, type, true);
  }

  public static SchemaChange alter(Ddl.AlterSequence statement, DdlContext context) {
    Relation found = context.findRelation(statement.name()).orElse(null);
    if (found == null && statement.ifExists()) {
      return SchemaChange.nothing(
          context.catalog(),
          "00000",
          "relation \"" + last(statement.name()) + "\" does not exist, skipping");
    }
    if (found == null) {
      throw DdlContext.undefinedTable(statement.name());
    }
    if (!(found instanceof SequenceDescriptor sequence)) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE, "\"" + last(statement.name()) + "\" is not a sequence");
    }
    context.requireOwner(sequence);
    return alter(sequence, statement.options(), context);
  }

  /// Options not given stay as they are.
  public static SchemaChange alter(
      SequenceDescriptor sequence, SequenceOptions options, DdlContext context) {
    SqlType type = options.type();
    if (type == null && (options.noMinimum() || options.noMaximum())) {
      type = typeForLimits(sequence, options, context);
    }
    SequenceDescriptor changed = changed(sequence, options, type, false);
    SqlIdentifier owner = options.ownedBy();
    if (owner != null) {
      changed = owned(changed, owner, context);
    }
    SchemaChange change = stored(changed, options, context);
    boolean countsAlike = countAlike(sequence, changed);
    if (options.restart() || (countsAlike && sequence.start() == changed.start())) {
      return change;
    }
    requireWithinLimits(context.values().pin(sequence).value(), changed);
    // If draws under the new rules outlasted a rollback, the old rules could repeat values.
    return countsAlike ? change : change.with(new SchemaChange.Restart(changed, null));
  }

  private static boolean countAlike(SequenceDescriptor one, SequenceDescriptor other) {
    return one.increment() == other.increment()
        && one.minimum() == other.minimum()
        && one.maximum() == other.maximum()
        && one.cycle() == other.cycle();
  }

  private static SchemaChange stored(
      SequenceDescriptor changed, SequenceOptions options, DdlContext context) {
    SchemaChange change = SchemaChange.of(context.catalog().with(changed));
    if (!options.restart()) {
      return change;
    }
    long value = or(options.restartWith(), changed.start());
    requireWithinLimits(value, changed);
    return change.with(new SchemaChange.Restart(changed, value));
  }

  private static void requireWithinLimits(long value, SequenceDescriptor changed) {
    if (value < changed.minimum() || value > changed.maximum()) {
      throw invalidParameter(
          "RESTART value (%d) cannot be %s than %s (%d)"
              .formatted(
                  value,
                  value < changed.minimum() ? "less" : "greater",
                  value < changed.minimum() ? "MINVALUE" : "MAXVALUE",
                  value < changed.minimum() ? changed.minimum() : changed.maximum()));
    }
  }

  /// Returns the type whose limits NO MINVALUE and NO MAXVALUE mean. Where a sequence does not
  /// store its type, that of a serial or identity column is the column's.
  private static @Nullable SqlType typeForLimits(
      SequenceDescriptor sequence, SequenceOptions options, DdlContext context) {
    SqlType declared = sequence.declaredType();
    if (declared != null) {
      return fits(declared, or(options.minimum(), 0), or(options.maximum(), 0)) ? declared : null;
    }
    return context
        .catalog()
        .table(sequence.ownerTableId())
        .flatMap(table -> table.findColumn(sequence.ownerColumnId()))
        .filter(
            column -> column.ownedSequenceId() == sequence.id() && column.type().kind().isInteger())
        .map(ColumnDescriptor::type)
        .filter(type -> fits(type, sequence.minimum(), sequence.maximum()))
        .orElse(null);
  }

  private static SequenceDescriptor owned(
      SequenceDescriptor sequence, SqlIdentifier owner, DdlContext context) {
    if (owner.isSimple()) {
      if (!last(owner).equals("none")) {
        throw new SqlException(
            SqlState.SYNTAX_ERROR,
            "invalid OWNED BY option",
            null,
            "Specify OWNED BY table.column or OWNED BY NONE.");
      }
      return sequence.ownedBy(0, 0);
    }
    int width = owner.names.size();
    TableDescriptor table = context.table(owner.getComponent(0, width - 1));
    // Otherwise any role could make itself look like the source of another role's column.
    if (!context.rights().isUnrestricted()
        && !table.owner().isSame(sequence.owner(), context.catalog())) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "sequence must have same owner as table it is linked to");
    }
    return sequence.ownedBy(
        table.id(), DdlContext.column(table, owner.getComponent(width - 1)).id());
  }

  private static SequenceDescriptor changed(
      SequenceDescriptor from, SequenceOptions options, @Nullable SqlType type, boolean fresh) {
    long increment = or(options.increment(), from.increment());
    if (increment == 0) {
      throw invalidParameter("INCREMENT must not be zero");
    }
    boolean ascending = increment > 0;

    long lowest = ascending ? 1 : lowest(type);
    long highest = ascending ? highest(type) : -1;
    long minimum =
        or(
            options.minimum(),
            fresh || options.noMinimum()
                ? lowest
                : type != null && isHighest(~from.minimum()) ? lowest(type) : from.minimum());
    long maximum =
        or(
            options.maximum(),
            fresh || options.noMaximum()
                ? highest
                : type != null && isHighest(from.maximum()) ? highest(type) : from.maximum());
    if (minimum >= maximum) {
      throw invalidParameter(
          "MINVALUE (%d) must be less than MAXVALUE (%d)".formatted(minimum, maximum));
    }
    if (!fits(type, minimum, maximum)) {
      throw invalidParameter(
          "MAXVALUE (%d) is out of range for sequence data type".formatted(maximum));
    }
    long start = or(options.start(), fresh ? (ascending ? minimum : maximum) : from.start());
    if (start < minimum) {
      throw invalidParameter(
          "START value (%d) cannot be less than MINVALUE (%d)".formatted(start, minimum));
    }
    if (start > maximum) {
      throw invalidParameter(
          "START value (%d) cannot be greater than MAXVALUE (%d)".formatted(start, maximum));
    }
    if (or(options.cache(), 1) < 1) {
      throw invalidParameter("CACHE (" + options.cache() + ") must be greater than zero");
    }
    Boolean cycle = options.cycle();
    SqlType declared = from.declaredType();
    if (fresh || type != null) {
      declared = type == null ? SqlType.INT8 : SqlType.of(type.kind());
    } else if (declared != null && !fits(declared, minimum, maximum)) {
      // Releases that did not store the type accepted any limit.
      declared = SqlType.INT8;
    }
    return new SequenceDescriptor(
        from.id(),
        from.databaseId(),
        from.schemaId(),
        from.name(),
        start,
        increment,
        minimum,
        maximum,
        or(options.cache(), fresh ? 0 : from.cache()),
        cycle == null ? !fresh && from.cycle() : cycle,
        from.ownerTableId(),
        from.ownerColumnId(),
        fresh ? 1 : from.version() + 1,
        from.owner(),
        from.privileges(),
        declared,
        from.unlogged(),
        from.comments(),
        from.restart());
  }

  private static boolean fits(@Nullable SqlType type, long minimum, long maximum) {
    return minimum >= lowest(type) && maximum <= highest(type);
  }

  /// Whether the limit is a type's maximum. Such a limit follows a change of type, while an
  /// explicit one stays.
  private static boolean isHighest(long limit) {
    return limit == Short.MAX_VALUE || limit == Integer.MAX_VALUE || limit == Long.MAX_VALUE;
  }

  private static long highest(@Nullable SqlType type) {
    return switch (type == null ? TypeKind.INT8 : type.kind()) {
      case INT2 -> Short.MAX_VALUE;
      case INT4 -> Integer.MAX_VALUE;
      case INT8 -> Long.MAX_VALUE;
      default -> throw invalidParameter("sequence type must be smallint, integer, or bigint");
    };
  }

  private static long lowest(@Nullable SqlType type) {
    return -highest(type) - 1;
  }

  private static long or(@Nullable Long given, long otherwise) {
    return given == null ? otherwise : given;
  }

  public static SequenceDescriptor renamed(SequenceDescriptor sequence, String name) {
    return sequence.withName(name);
  }
}
