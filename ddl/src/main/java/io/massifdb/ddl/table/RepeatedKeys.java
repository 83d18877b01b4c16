package io.massifdb.ddl.table;

import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.TableConstraint;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Makes one key of those that a CREATE TABLE declares twice, as in `id int PRIMARY KEY UNIQUE`. A
/// migration that later drops the one key of PostgreSQL must not leave a twin behind.
final class RepeatedKeys {
  /// What makes two keys the same.
  private record Shape(
      List<String> columns,
      List<String> include,
      boolean nullsNotDistinct,
      ForeignKey.Timing timing) {}

  private RepeatedKeys() {}

  /// The primary key stays, or else the first one. If it has no name, it takes that of a twin.
  static Ddl.CreateTable without(Ddl.CreateTable statement) {
    List<TableConstraint> kept = new ArrayList<>(statement.constraints());
    for (int i = 0; i < kept.size(); i++) {
      if (kept.get(i) instanceof TableConstraint.Unique key) {
        int twin = twin(kept, i);
        if (twin >= 0) {
          kept.set(twin, named(kept.get(twin), key.name()));
          kept.remove(i--);
        }
      }
    }
    return new Ddl.CreateTable(
        statement.name(),
        statement.ifNotExists(),
        statement.temporary(),
        statement.onCommit(),
        statement.columns(),
        kept,
        statement.likes(),
        statement.options(),
        statement.partitions());
  }

  private static int twin(List<TableConstraint> all, int place) {
    Shape shape = shape(all.get(place));
    for (int i = 0; i < all.size(); i++) {
      boolean precedes = i < place || all.get(i) instanceof TableConstraint.PrimaryKey;
      if (precedes && shape != null && shape.equals(shape(all.get(i)))) {
        return i;
      }
    }
    return -1;
  }

  private static @Nullable Shape shape(TableConstraint constraint) {
    return switch (constraint) {
      case TableConstraint.PrimaryKey it ->
          new Shape(names(it.columns()), names(it.include()), false, it.timing());
      case TableConstraint.Unique it ->
          new Shape(names(it.columns()), names(it.include()), it.nullsNotDistinct(), it.timing());
      default -> null;
    };
  }

  private static List<String> names(List<SqlIdentifier> columns) {
    return Each.map(columns, DdlContext::last);
  }

  private static TableConstraint named(TableConstraint key, @Nullable SqlIdentifier name) {
    return switch (key) {
      case TableConstraint.PrimaryKey it when it.name() == null ->
          new TableConstraint.PrimaryKey(
              name, it.columns(), it.include(), it.options(), it.timing());
      case TableConstraint.Unique it when it.name() == null ->
          new TableConstraint.Unique(
              name, it.columns(), it.include(), it.options(), it.nullsNotDistinct(), it.timing());
      default -> key;
    };
  }
}
