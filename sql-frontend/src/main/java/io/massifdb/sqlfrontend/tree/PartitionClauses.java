package io.massifdb.sqlfrontend.tree;

import io.massifdb.catalog.descriptor.Partitioning;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// The PARTITION OF, PARTITION BY and INHERITS clauses of CREATE TABLE.
///
/// @param of null without PARTITION OF
/// @param by null without PARTITION BY
/// @param parents those of INHERITS
public record PartitionClauses(@Nullable Of of, @Nullable By by, List<SqlIdentifier> parents) {
  public static final PartitionClauses NONE = new PartitionClauses(null, null, List.of());

  /// PARTITION OF. The statement's columns then have no types; they only add options to the
  /// parent's columns.
  public record Of(SqlIdentifier parent, Bound bound) {}

  public record By(Partitioning.Strategy strategy, List<Statement.IndexElement> keys) {}

  /// FOR VALUES or DEFAULT.
  public sealed interface Bound {
    record Default() implements Bound {}

    record In(List<Statement.Expression> values) implements Bound {}

    /// MINVALUE and MAXVALUE are parsed as column references.
    record Range(List<Statement.Expression> from, List<Statement.Expression> to) implements Bound {}

    record Hash(long modulus, long remainder) implements Bound {}
  }
}
