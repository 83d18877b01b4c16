package io.massifdb.ddl.partition;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.PartitionBound;
import io.massifdb.catalog.descriptor.PartitionBound.Limit;
import io.massifdb.catalog.descriptor.PartitionBound.Value;
import io.massifdb.catalog.descriptor.Partitioning.Strategy;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionScheme;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.PartitionClauses.Bound;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// FOR VALUES: computes the bound of a new partition, and checks it against those of its siblings.
final class BoundDefinition {
  private final TableDescriptor parent;
  private final PartitionScheme scheme;
  private final String name;
  private final DdlContext context;

  /// @param name the partition's name
  BoundDefinition(TableDescriptor parent, String name, DdlContext context) {
    this.parent = parent;
    this.scheme = PartitionScheme.of(parent);
    this.name = name;
    this.context = context;
  }

  PartitionBound of(Bound written) {
    return switch (written) {
      case Bound.Default _ -> rest();
      case Bound.In in when scheme.strategy() == Strategy.LIST -> list(in);
      case Bound.Range range when scheme.strategy() == Strategy.RANGE -> range(range);
      case Bound.Hash hash when scheme.strategy() == Strategy.HASH -> hash(hash);
      default ->
          throw invalid(
              "invalid bound specification for a "
                  + scheme.strategy().name().toLowerCase(Locale.ROOT)
                  + " partition");
    };
  }

  private PartitionBound rest() {
    if (scheme.strategy() == Strategy.HASH) {
      throw invalid("a hash-partitioned table may not have a default partition");
    }
    if (scheme.defaultPartition() != PartitionScheme.NONE) {
      throw impossible(
          "partition \"%s\" conflicts with existing default partition \"%s\""
              .formatted(name, sibling(scheme.defaultPartition())));
    }
    return new PartitionBound.Default();
  }

  private PartitionBound list(Bound.In written) {
    List<Value> values = written.values().stream().map(it -> value(it, 0)).distinct().toList();
    for (Value value : values) {
      requireFree(scheme.route(new @Nullable Object[] {value.datum(scheme.types().getFirst())}));
    }
    return new PartitionBound.In(values);
  }

  private PartitionBound range(Bound.Range written) {
    PartitionBound.Range range =
        new PartitionBound.Range(end(written.from(), "FROM"), end(written.to(), "TO"));
    PartitionScheme.Place from = scheme.place(range.from());
    PartitionScheme.Place to = scheme.place(range.to());
    if (scheme.compare(from, to) >= 0) {
      throw impossible("empty range bound specified for partition \"" + name + "\"");
    }
    scheme.between(from, to).stream().forEach(this::requireFree);
    return range;
  }

  private List<Value> end(List<Statement.Expression> written, String clause) {
    if (written.size() != scheme.types().size()) {
      throw invalid(clause + " must specify exactly one value per partitioning column");
    }
    List<Value> values = new ArrayList<>();
    for (Statement.Expression expression : written) {
      Limit limit = limit(expression.node());
      Limit before = values.isEmpty() ? Limit.VALUE : values.getLast().limit();
      if (before != Limit.VALUE && limit != before) {
        throw new SqlException(
            SqlState.DATATYPE_MISMATCH,
            "every bound following %1$s must also be %1$s".formatted(before));
      }
      Value value = limit == Limit.VALUE ? value(expression, values.size()) : new Value(limit, "");
      if (limit == Limit.VALUE && value.datum(scheme.types().get(values.size())) == null) {
        throw impossible("cannot specify NULL in range bound");
      }
      values.add(value);
    }
    return values;
  }

  private static Limit limit(Expr written) {
    String name = written instanceof Expr.ColumnRef column ? String.join(".", column.parts()) : "";
    return name.equals("minvalue")
        ? Limit.MINVALUE
        : name.equals("maxvalue") ? Limit.MAXVALUE : Limit.VALUE;
  }

  /// Binds the value like a default of the key column: with an assignment cast, and without column
  /// references.
  private Value value(Statement.Expression written, int place) {
    ColumnDescriptor key = parent.column(parent.partitioning().keyColumnIds().get(place));
    var _ =
        context
            .deparser()
            .stored(new Definition(parent, Definition.Kind.DEFAULT, key.id(), written.sql()));
    String text = context.values().text(written.sql(), key.type().withoutModifiers());
    return Value.of(
        text == null ? null : TextParser.parse(text, key.type(), EvaluationContext.NONE),
        key.type());
  }

  private PartitionBound hash(Bound.Hash written) {
    if (written.modulus() <= 0 || written.modulus() > Integer.MAX_VALUE) {
      throw invalid("modulus for hash partition must be an integer value greater than zero");
    }
    if (written.remainder() >= written.modulus()) {
      throw invalid("remainder for hash partition must be less than modulus");
    }
    PartitionBound.Hash hash =
        new PartitionBound.Hash((int) written.modulus(), (int) written.remainder());
    List<PartitionBound.Hash> others =
        Each.map(scheme.partitions(), it -> (PartitionBound.Hash) it.bound());
    if (Each.any(
        others, it -> it.modulus() % hash.modulus() != 0 && hash.modulus() % it.modulus() != 0)) {
      throw impossible("every hash partition modulus must be a factor of the next larger modulus");
    }
    for (int i = 0; i < others.size(); i++) {
      int common = Math.min(hash.modulus(), others.get(i).modulus());
      if (hash.remainder() % common == others.get(i).remainder() % common) {
        requireFree(i);
      }
    }
    return hash;
  }

  private void requireFree(int holder) {
    if (holder != PartitionScheme.NONE && holder != scheme.defaultPartition()) {
      throw impossible(
          "partition \"%s\" would overlap partition \"%s\"".formatted(name, sibling(holder)));
    }
  }

  private String sibling(int partition) {
    return context
        .catalog()
        .table(scheme.partitions().get(partition).tableId())
        .orElseThrow()
        .name();
  }

  private static SqlException invalid(String message) {
    return new SqlException(SqlState.INVALID_TABLE_DEFINITION, message);
  }

  private static SqlException impossible(String message) {
    return new SqlException(SqlState.INVALID_OBJECT_DEFINITION, message);
  }
}
