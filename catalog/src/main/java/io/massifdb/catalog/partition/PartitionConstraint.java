package io.massifdb.catalog.partition;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.PartitionBound;
import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.CanonicalText;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The condition that the rows of a partition satisfy, as SQL over the columns of one table of the
/// tree. It is never NULL.
public final class PartitionConstraint {

  private static final String ANY = "true";

  private final TableDescriptor parent;
  private final List<SqlType> types;
  private final List<String> keys;

  /// @param table over whose columns the condition is
  public PartitionConstraint(TableDescriptor parent, TableDescriptor table) {
    this.parent = parent;
    this.types = PartitionScheme.of(parent).types();
    this.keys =
        Each.map(
            parent.partitioning().keyColumnIds(),
            id -> PartitionTree.text(parent, key(parent.column(id)), table));
  }

  private static String key(ColumnDescriptor column) {
    return column.hidden()
        ? "(" + StoredText.withoutMark(requireNonNull(column.defaultSql())) + ")"
        : StoredText.column(column.id());
  }

  /// Returns the table's constraint combined with its ancestors'; null if it admits any row.
  public static @Nullable String of(CatalogSnapshot catalog, TableDescriptor table) {
    List<String> all = new ArrayList<>();
    long child = table.id();
    for (TableDescriptor parent = PartitionTree.bounding(catalog, table);
        parent != null;
        parent = PartitionTree.bounding(catalog, parent)) {
      String own = new PartitionConstraint(parent, table).of(parent.partitioning().boundOf(child));
      if (own != null) {
        all.addFirst(own);
      }
      child = parent.id();
    }
    return all.isEmpty() ? null : String.join(" AND ", all);
  }

  /// Null for a default partition that is the only one.
  public @Nullable String of(PartitionBound bound) {
    return switch (bound) {
      case PartitionBound.Default _ -> rest();
      case PartitionBound.In in -> in(in.values());
      case PartitionBound.Range range ->
          range(range).equals(ANY) ? notNull() : notNull() + " AND " + range(range);
      case PartitionBound.Hash hash ->
          "pg_catalog.satisfies_hash_partition('%d'::pg_catalog.oid, %d, %d, %s)"
              .formatted(parent.id(), hash.modulus(), hash.remainder(), String.join(", ", keys));
    };
  }

  private @Nullable String rest() {
    List<PartitionBound.Value> values = new ArrayList<>();
    List<String> ranges = new ArrayList<>();
    for (Partitioning.Partition other : parent.partitioning().partitions()) {
      if (other.bound() instanceof PartitionBound.In in) {
        values.addAll(in.values());
      } else if (other.bound() instanceof PartitionBound.Range range) {
        ranges.add("(" + range(range) + ")");
      }
    }
    if (!values.isEmpty()) {
      return "NOT (" + in(values) + ")";
    }
    return ranges.isEmpty()
        ? null
        : "NOT (" + notNull() + " AND (" + String.join(" OR ", ranges) + "))";
  }

  private String notNull() {
    return String.join(" AND ", Each.map(keys, key -> key + " IS NOT NULL"));
  }

  private String in(List<PartitionBound.Value> values) {
    String key = keys.getFirst();
    List<String> literals =
        values.stream()
            .filter(it -> it.datum(types.getFirst()) != null)
            .map(it -> literal(it, 0))
            .toList();
    if (literals.isEmpty()) {
      return key + " IS NULL";
    }
    String listed =
        key
            + (literals.size() == 1
                ? " = " + literals.getFirst()
                : " IN (" + String.join(", ", literals) + ")");
    return literals.size() < values.size()
        ? "(" + key + " IS NULL OR " + listed + ")"
        : notNull() + " AND " + listed;
  }

  private String range(PartitionBound.Range range) {
    List<String> parts = new ArrayList<>();
    int column = 0;
    for (;
        column < keys.size() - 1 && range.from().get(column).equals(range.to().get(column));
        column++) {
      parts.add(keys.get(column) + " = " + literal(range.from().get(column), column));
    }
    if (range.from().get(column).limit() == PartitionBound.Limit.VALUE) {
      parts.add(beyond(range.from(), column, ">"));
    }
    if (range.to().get(column).limit() == PartitionBound.Limit.VALUE) {
      parts.add(beyond(range.to(), column, "<"));
    }
    return parts.isEmpty() ? ANY : String.join(" AND ", parts);
  }

  /// Builds the condition that the key, from `column` on, is inside one end of a range.
  private String beyond(List<PartitionBound.Value> end, int column, String side) {
    String key = keys.get(column);
    String value = literal(end.get(column), column);
    PartitionBound.Limit next =
        column + 1 < end.size() ? end.get(column + 1).limit() : PartitionBound.Limit.MINVALUE;
    if (next == PartitionBound.Limit.VALUE) {
      return "(%1$s %2$s %3$s OR (%1$s = %3$s AND %4$s))"
          .formatted(key, side, value, beyond(end, column + 1, side));
    }
    boolean inclusive = side.equals(">") == (next == PartitionBound.Limit.MINVALUE);
    return key + " " + side + (inclusive ? "= " : " ") + value;
  }

  /// The literal is untyped and takes the key's type. Beside a `reg*` key it would become an `oid`.
  private String literal(PartitionBound.Value value, int column) {
    SqlType type = types.get(column);
    String text = Quoting.literal(CanonicalText.withOids(requireNonNull(value.datum(type)), type));
    return type.kind().isRegistered() ? text + "::pg_catalog." + type.kind().catalogName() : text;
  }
}
