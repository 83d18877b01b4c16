package io.massifdb.ddl.index;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.tree.Statement;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Handles the operator classes of B-tree indexes. They are only shown, and keys compare as their
/// type does. That is harmless for searches, but not where a class decides which rows a table or
/// partition accepts.
public final class OrderedClasses {
  private OrderedClasses() {}

  /// Returns the type to which the key must be cast to be unique under the class, or null if it
  /// needs no cast.
  static @Nullable String comparedAs(Statement.IndexElement element, SqlType type) {
    String name = nameIn(element);
    Collation collation = type.collation();
    if (name.equals("record_image_ops")
        || (name.endsWith("_pattern_ops") && collation != null && !collation.deterministic())) {
      throw unsupported(name, type);
    }
    TypeKind kind = type.kind();
    return switch (name) {
      case "text_ops", "text_pattern_ops", "varchar_ops", "varchar_pattern_ops" ->
          kind == TypeKind.CITEXT ? "text" : null;
      case "bpchar_ops", "bpchar_pattern_ops" ->
          kind == TypeKind.TEXT || kind == TypeKind.VARCHAR ? "bpchar" : null;
      case "citext_ops", "citext_pattern_ops" -> {
        if (kind != TypeKind.CITEXT) {
          throw new SqlException(
              SqlState.DATATYPE_MISMATCH,
              "operator class \"%s\" does not accept data type %s"
                  .formatted(name, type.displayName()));
        }
        yield null;
      }
      default -> null;
    };
  }

  /// Refuses a class whose equality differs from the type's own.
  ///
  /// @param ordered whether a different sort order is refused too
  public static void requireNoEffect(
      Statement.IndexElement element, SqlType type, boolean ordered) {
    String name = nameIn(element);
    boolean reorders =
        (name.endsWith("_pattern_ops") && type.collation() != null)
            || (name.equals("oid_ops") && type.kind() == TypeKind.INT4);
    if (comparedAs(element, type) != null || (ordered && reorders)) {
      throw unsupported(name, type);
    }
  }

  private static String nameIn(Statement.IndexElement element) {
    SqlIdentifier named = element.operatorClass();
    return named == null ? "" : named.names.getLast();
  }

  private static SqlException unsupported(String name, SqlType type) {
    return new SqlException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "operator class \"%s\" is not supported for this key of type %s"
            .formatted(name, type.displayName()),
        null,
        "Use a cast or COLLATE in the key instead.");
  }
}
