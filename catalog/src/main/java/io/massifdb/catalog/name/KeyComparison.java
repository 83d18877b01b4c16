package io.massifdb.catalog.name;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/// How a foreign key compares one of its columns with the referenced one. The lookup of a new
/// reference, the search for the references to a removed key, validation and CHECK TABLE all ask
/// here: if they disagreed, a row could be left without its parent.
public record KeyComparison(SqlType child, SqlType parent) {
  /// The statements run as a table's owner, so the caller's search path must not choose the
  /// operator.
  public static final String EQUALS = " OPERATOR(pg_catalog.=) ";

  /// Takes the place of [#EQUALS] for the PERIOD of a key.
  public static final String OVERLAPS = " OPERATOR(pg_catalog.&&) ";

  private static final Set<TypeKind> PLAIN_TEXT = Set.of(TypeKind.TEXT, TypeKind.VARCHAR);

  /// One for each column of the key.
  public static List<KeyComparison> of(
      ForeignKey key, TableDescriptor child, TableDescriptor parent) {
    return IntStream.range(0, key.columnIds().size())
        .mapToObj(i ->
            new KeyComparison(
                child.column(key.columnIds().get(i)).type(),
                parent.column(key.referencedColumnIds().get(i)).type()))
        .toList();
  }

  /// Whether a value of one type is a value of the other too, and compares alike.
  public static boolean areAlike(SqlType one, SqlType other) {
    return one.sameKind(other)
        || (havePlainText(one, other) && Objects.equals(one.collation(), other.collation()));
  }

  private static boolean havePlainText(SqlType one, SqlType other) {
    return PLAIN_TEXT.contains(one.kind()) && PLAIN_TEXT.contains(other.kind());
  }

  /// Whether the referencing value is converted to the key's type, even if that loses something
  /// such as trailing blanks. Otherwise it must equal the key exactly: a timestamp at noon matches
  /// no date.
  public boolean convertsChild() {
    return (isString(child) && isString(parent))
        || (parent.kind() == TypeKind.FLOAT4 && child.kind() != TypeKind.FLOAT8);
  }

  private static boolean isString(SqlType type) {
    return type.kind().category() == 'S';
  }

  /// The SQL for a value of either column as an operand of [#EQUALS]. Where nothing needs to be
  /// converted the value stays bare, so that an index on it serves.
  public String operand(String value, CatalogExtensions extensions) {
    String operand = value;
    if (convertsChild() && child.kind() != parent.kind() && !havePlainText(child, parent)) {
      Extension owner = Extension.of(parent.withoutModifiers());
      operand =
          "CAST(%s AS %s%s)"
              .formatted(
                  value,
                  owner == null ? "pg_catalog." : extensions.qualifier(owner, List.of()),
                  Quoting.identifier(parent.kind().catalogName()));
    }
    Collation own = child.collation();
    Collation referenced = parent.collation();
    if (Objects.equals(own, referenced)
        || (referenced == null && own != null && own.deterministic())
        || (own == null && referenced != null && referenced.deterministic())) {
      return operand;
    }
    return "(%s COLLATE %s)"
        .formatted(operand, Quoting.identifier(referenced == null ? "C" : referenced.name()));
  }

  /// The SQL condition that a row refers to no row of the referenced table, though it has to.
  ///
  /// @param row the alias of the referencing table
  public static String violation(
      ForeignKey key, TableDescriptor child, String row, CatalogSnapshot catalog) {
    TableDescriptor parent = catalog.table(key.referencedTableId()).orElseThrow();
    String schema = catalog.schema(parent.schemaId()).orElseThrow().name();
    return violation(
        key,
        child,
        row,
        parent.only() + Quoting.identifier(schema) + "." + Quoting.identifier(parent.name()),
        catalog);
  }

  /// @param parentSql how the query names the referenced table
  public static String violation(
      ForeignKey key,
      TableDescriptor child,
      String row,
      String parentSql,
      CatalogSnapshot catalog) {
    TableDescriptor parent = catalog.table(key.referencedTableId()).orElseThrow();
    List<String> values = values(key, child, row);
    String parents =
        "FROM %s AS parent_row WHERE %s".formatted(parentSql, match(key, child, row, catalog));
    String period = Quoting.identifier(parent.column(key.referencedColumnIds().getLast()).name());
    String lacksParent =
        key.period()
            ? "((SELECT pg_catalog.range_agg(parent_row.%s) %s) OPERATOR(pg_catalog.@>) %s) IS NOT TRUE"
                .formatted(period, parents, values.getLast())
            : "NOT EXISTS (SELECT 1 " + parents + ")";
    // IS NOT NULL would look into the fields of a composite value.
    return "pg_catalog.num_nulls(%s) OPERATOR(pg_catalog.<) %s AND %s"
        .formatted(String.join(", ", values), key.matchFull() ? values.size() : 1, lacksParent);
  }

  /// The SQL condition that a row refers to `parent_row`, or to a part of its period.
  public static String match(
      ForeignKey key, TableDescriptor child, String row, CatalogSnapshot catalog) {
    TableDescriptor parent = catalog.table(key.referencedTableId()).orElseThrow();
    CatalogExtensions extensions = new CatalogExtensions(catalog, child.databaseId());
    List<KeyComparison> comparisons = of(key, child, parent);
    List<String> values = values(key, child, row);
    List<String> equal = new ArrayList<>();
    for (int i = 0; i < values.size(); i++) {
      String referenced =
          Quoting.identifier(parent.column(key.referencedColumnIds().get(i)).name());
      equal.add(
          "parent_row."
              + referenced
              + (key.period() && i == values.size() - 1 ? OVERLAPS : EQUALS)
              + comparisons.get(i).operand(values.get(i), extensions));
    }
    return String.join(" AND ", equal);
  }

  private static List<String> values(ForeignKey key, TableDescriptor child, String row) {
    return Each.map(key.columnIds(), id -> row + "." + Quoting.identifier(child.column(id).name()));
  }
}
