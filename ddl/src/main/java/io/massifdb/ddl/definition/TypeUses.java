package io.massifdb.ddl.definition;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.codec.UserValues;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.EnumType;
import io.massifdb.expression.type.RangeDefinition;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.deparse.Deparser;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds and updates the uses of a type. Columns, arrays and domains each hold a copy of its
/// definition.
public final class TypeUses {
  private TypeUses() {}

  /// Replaces the type's definition in its descriptor and wherever it is used.
  public static CatalogSnapshot redefined(
      TypeDescriptor type, SqlType changed, CatalogSnapshot catalog) {
    return replaced(catalog.with(type.withType(changed)), type.type(), changed);
  }

  /// Like [#redefined], for a change of labels or fields. It also rewrites constants and
  /// expressions.
  public static SchemaChange respelled(TypeDescriptor type, SqlType changed, DdlContext context) {
    List<Relation> holders = new ArrayList<>(tables(type, context.catalog()));
    context.catalog().types(type.databaseId()).stream()
        .filter(it -> uses(it.type(), type.type()))
        .forEach(holders::add);
    return respelled(
        type.type(), changed, holders, redefined(type, changed, context.catalog()), context);
  }

  /// @param holders the relations that contain the type, as they are in the context's catalog
  /// @param redefined the catalog in which they have the changed type
  public static SchemaChange respelled(
      SqlType type,
      SqlType changed,
      List<? extends Relation> holders,
      CatalogSnapshot redefined,
      DdlContext context) {
    CatalogSnapshot catalog = redefined;
    Deparser deparser = context.deparser();
    for (Relation before : users(holders, context.catalog())) {
      List<Definition> old = Definition.of(before);
      catalog =
          Definitions.rewritten(
              catalog.relation(before.id()).orElseThrow(),
              it ->
                  old.stream()
                      .filter(was ->
                          was.kind() == it.kind()
                              && was.kind() != Definition.Kind.ROUTINE
                              && was.number() == it.number()
                              && StoredText.isResolved(was.text()))
                      .findFirst()
                      .map(was -> deparser.retyped(was, part -> replaced(part, type, changed)))
                      .orElse(it.text()),
              catalog);
    }
    return SchemaChange.of(catalog);
  }

  /// Returns the relations in whose definitions a value of the type can occur.
  private static Set<Relation> users(List<? extends Relation> holders, CatalogSnapshot catalog) {
    Set<Relation> users = new LinkedHashSet<>(holders);
    holders.forEach(holder -> catalog.dependents(holder.id()).forEach(it -> users.add(it.owner())));
    return users;
  }

  /// Gives a column another version of its type, and spells its missing value accordingly.
  public static ColumnDescriptor retyped(ColumnDescriptor column, SqlType type) {
    ColumnDescriptor changed = column.withType(type);
    String missing = column.missing();
    return missing != null
            && !type.equals(column.type())
            && (type.isEnum() || type.hasFields() || isOverEnum(type))
        ? changed.withMissing(UserValues.respelled(missing, column.type(), type))
        : changed;
  }

  private static boolean isOverEnum(SqlType type) {
    RangeDefinition range = (type.isArray() ? type.elementType() : type).range();
    return range != null && range.subtype().isEnum();
  }

  /// Replaces the old definition of a type wherever it is used.
  public static CatalogSnapshot replaced(CatalogSnapshot catalog, SqlType before, SqlType after) {
    CatalogSnapshot result = catalog;
    for (Relation relation : catalog.relations()) {
      if (relation instanceof TableDescriptor table && uses(table, before)) {
        List<ColumnDescriptor> columns =
            table.columns().stream()
                .map(column -> retyped(column, replaced(column.type(), before, after)))
                .toList();
        result = result.with(table.withColumns(columns).withVersion(table.version() + 1));
      }
      if (relation instanceof TypeDescriptor type
          && type.type().catalogOid() != before.catalogOid()
          && uses(type.type(), before)) {
        SqlType changed = replaced(type.type(), before, after);
        result = replaced(result.with(type.withType(changed)), type.type(), changed);
      }
    }
    return result;
  }

  private static SqlType replaced(SqlType type, SqlType before, SqlType after) {
    if (type.catalogOid() == before.catalogOid()) {
      return after;
    }

    DomainType domain = type.domain();
    if (domain != null && uses(domain.base(), before)) {
      return SqlType.domain(over(domain, replaced(domain.base(), before, after)));
    }
    if (type.user() instanceof RangeDefinition range) {
      return range.withSubtype(replaced(range.subtype(), before, after)).type();
    }
    RowType row = type.row();
    if (row != null && domain == null && uses(type, before)) {
      return SqlType.row(
          new RowType(
              row.oid(),
              row.arrayOid(),
              row.name(),
              row.fields().stream()
                  .map(field ->
                      new RowType.Field(field.name(), replaced(field.type(), before, after)))
                  .toList()));
    }
    return type.isArray() && uses(type, before)
        ? SqlType.declaredArray(replaced(type.elementWithDomain(), before, after))
        : type;
  }

  /// A dropped column stays in the descriptor with its type, but does not count as a use.
  static boolean uses(TableDescriptor table, SqlType type) {
    return column(table, type) != null;
  }

  /// A column of the type, or of arrays of it; null when there is none.
  public static @Nullable ColumnDescriptor column(TableDescriptor table, SqlType type) {
    return table.columns().stream()
        .filter(column -> !column.hidden() || column.isGenerated())
        .filter(column -> uses(column.type(), type))
        .findFirst()
        .orElse(null);
  }

  public static boolean uses(SqlType type, SqlType used) {

    return type.catalogOid() == used.catalogOid()
        || (type.domain() != null && uses(type.base(), used))
        || (type.user() instanceof RangeDefinition range && uses(range.subtype(), used))
        || (type.user() instanceof RowType row
            && row.fields().stream().anyMatch(field -> uses(field.type(), used)))
        || (type.isArray() && uses(type.elementWithDomain(), used));
  }

  /// Tables (and views) of one database that have a column of the type.
  public static List<TableDescriptor> tables(TypeDescriptor type, CatalogSnapshot catalog) {
    List<TableDescriptor> tables = new ArrayList<>();
    for (TableDescriptor table : catalog.tables(type.databaseId())) {
      if (uses(table, type.type())) {
        tables.add(table);
      }
    }
    return tables;
  }

  public static SqlException inUse(
      TypeDescriptor type, TableDescriptor table, ColumnDescriptor column) {
    return new SqlException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "cannot alter type \"%s\" because column \"%s.%s\" uses it"
            .formatted(type.name(), table.name(), column.name()));
  }

  /// Returns the enums of which a table's columns or a type hold a copy.
  public static Stream<EnumType> enumsIn(@Nullable Descriptor holder) {
    return switch (holder) {
      case TableDescriptor table -> table.columns().stream().flatMap(it -> enums(it.type()));
      case TypeDescriptor type -> enums(type.type());
      case null, default -> Stream.empty();
    };
  }

  private static Stream<EnumType> enums(SqlType type) {
    if (type.domain() == null && type.isArray()) {
      return enums(type.elementWithDomain());
    }
    return switch (type.user()) {
      case EnumType labels -> Stream.of(labels);
      case DomainType domain -> enums(domain.base());
      case RangeDefinition range -> enums(range.subtype());
      case RowType row -> row.fields().stream().flatMap(it -> enums(it.type()));
      case null, default -> Stream.empty();
    };
  }

  /// Whether the columns are the same, apart from labels that were added to their enums.
  public static boolean areAlike(List<ColumnDescriptor> old, List<ColumnDescriptor> now) {
    return old.equals(now)
        || (old.size() == now.size()
            && IntStream.range(0, old.size())
                .allMatch(i ->
                    validated(old.get(i), now.get(i))
                        .withType(extended(old.get(i).type(), now.get(i).type()))
                        .equals(now.get(i))));
  }

  /// Neither the validation of a NOT NULL nor a new name changes what its writers do.
  private static ColumnDescriptor validated(ColumnDescriptor old, ColumnDescriptor now) {
    return old.rejectsNull() && !now.nullable() ? old.withNotNull(now.notNull(), true) : old;
  }

  private static SqlType extended(SqlType old, SqlType now) {
    SqlType type = old;
    for (EnumType labels : enums(now).toList()) {
      if (enums(old)
          .anyMatch(it ->
              it.oid() == labels.oid()
                  && it.name().equals(labels.name())
                  && labels.labels().containsAll(it.labels()))) {
        type = replaced(type, SqlType.enumeration(labels), SqlType.enumeration(labels));
      }
    }
    return type;
  }

  /// Returns the domain over a changed base type.
  private static DomainType over(DomainType domain, SqlType base) {
    return new DomainType(
        domain.oid(),
        domain.arrayOid(),
        domain.name(),
        base,
        domain.notNull(),
        domain.defaultSql(),
        domain.checks());
  }
}
