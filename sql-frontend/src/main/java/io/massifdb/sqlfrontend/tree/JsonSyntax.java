package io.massifdb.sqlfrontend.tree;

import io.massifdb.expression.function.sqljson.JsonQuery;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The clauses that make an [Expr.Call] a construct of SQL/JSON. The call has its operands.
public sealed interface JsonSyntax {
  /// The expressions behind DEFAULT, which are not among the call's arguments.
  default Stream<Expr> defaults() {
    return Stream.empty();
  }

  default @Nullable Returning returning() {
    return null;
  }

  /// `FORMAT JSON [ENCODING name]`.
  ///
  /// @param encoding in upper case; empty if it is not given
  /// @param position 0 if the clause is not written
  record Format(String encoding, int position) {
    public static final Format NONE = new Format("", 0);

    public boolean isWritten() {
      return position > 0;
    }
  }

  /// @param type a user-defined type is not resolved yet
  record Returning(SqlType type, Format format, int position) {}

  /// `IS JSON`.
  ///
  /// @param kind `value`, `scalar`, `array` or `object`
  record Test(String kind, boolean unique) implements JsonSyntax {}

  /// The operands of an object are its keys and values in turn.
  ///
  /// @param formats one for each operand
  record Constructor(
      Form form,
      List<Format> formats,
      boolean absentOnNull,
      boolean unique,
      @Nullable Returning returning)
      implements JsonSyntax {
    public enum Form {
      JSON,
      JSON_SCALAR,
      JSON_SERIALIZE,
      JSON_OBJECT,
      JSON_ARRAY,
      JSON_OBJECTAGG,
      JSON_ARRAYAGG,
      /// The JSON_ARRAYAGG within an [ArrayOfQuery].
      QUERY_AGGREGATE;

      public boolean isObject() {
        return this == JSON_OBJECT || this == JSON_OBJECTAGG;
      }

      public boolean isArray() {
        return this == JSON_ARRAY || this == JSON_ARRAYAGG || this == QUERY_AGGREGATE;
      }

      public boolean isAggregate() {
        return this == JSON_OBJECTAGG || this == JSON_ARRAYAGG || this == QUERY_AGGREGATE;
      }
    }
  }

  /// `JSON_ARRAY(query)`. Its one operand is `(SELECT JSON_ARRAYAGG(q.a) FROM (query) q(a))`, as
  /// which PostgreSQL also shows it.
  record ArrayOfQuery() implements JsonSyntax {}

  /// What stands before ON EMPTY or ON ERROR.
  ///
  /// @param value of DEFAULT
  record Behavior(JsonQuery.Behavior kind, @Nullable Expr value, int position) {}

  /// The clauses behind the path of a query function or of a column; null where none is written.
  record Extraction(
      JsonQuery.Kind kind,
      @Nullable Returning returning,
      JsonQuery.@Nullable Wrapper wrapper,
      @Nullable Boolean omitsQuotes,
      @Nullable Behavior onEmpty,
      @Nullable Behavior onError) {
    Stream<Expr> defaults() {
      return Stream.concat(Stream.ofNullable(onEmpty), Stream.ofNullable(onError))
          .flatMap(it -> Stream.ofNullable(it.value()));
    }

    /// A column whose type holds more than a scalar is read as by JSON_QUERY.
    public Extraction ofColumn(SqlType type) {
      boolean structured =
          type.kind() == TypeKind.JSON
              || type.kind() == TypeKind.JSONB
              || type.kind() == TypeKind.RECORD
              || type.isArray();
      return kind == JsonQuery.Kind.VALUE && structured
          ? new Extraction(JsonQuery.Kind.QUERY, returning, wrapper, omitsQuotes, onEmpty, onError)
          : this;
    }
  }

  /// JSON_EXISTS, JSON_VALUE or JSON_QUERY. The operands are the document, the path, and the values
  /// of PASSING.
  ///
  /// @param formats of the document, and then of each value of PASSING
  record Query(List<Format> formats, List<String> passing, Extraction extraction)
      implements JsonSyntax {
    @Override
    public Stream<Expr> defaults() {
      return extraction.defaults();
    }

    @Override
    public @Nullable Returning returning() {
      return extraction.returning();
    }
  }

  /// JSON_TABLE, the one call of a [FromItem.Functions]. The operands are the document and the
  /// values of PASSING.
  ///
  /// @param formats one for each operand
  record Table(List<Format> formats, List<String> passing, Level root, boolean raises)
      implements JsonSyntax {
    @Override
    public Stream<Expr> defaults() {
      return root.allColumns()
          .flatMap(it -> Stream.ofNullable(it.extraction()))
          .flatMap(Extraction::defaults);
    }

    /// Returns null unless the item is a JSON_TABLE.
    public static @Nullable Table of(FromItem item) {
      return item instanceof FromItem.Functions functions
              && functions.calls().size() == 1
              && functions.calls().getFirst() instanceof Expr.Call call
              && call.json() instanceof Table table
          ? table
          : null;
    }
  }

  /// A row path with its COLUMNS.
  record Level(Expr.Literal path, String name, List<Column> columns, List<Level> nested) {
    /// In the order of the result.
    public Stream<Column> allColumns() {
      return Stream.concat(columns.stream(), nested.stream().flatMap(Level::allColumns));
    }
  }

  /// @param extraction has the column's type as that of RETURNING; null for FOR ORDINALITY
  record Column(String name, Expr.Literal path, @Nullable Extraction extraction) {}
}
