package io.massifdb.ddl.declaration;

import static io.massifdb.expression.SqlException.invalidParameter;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Declarations;
import io.massifdb.catalog.descriptor.StatisticsObject;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.ignored.StorageParameter;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Declaration;
import io.massifdb.systemcatalog.builtin.TypeCatalog;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// The storage, compression, statistics target and options of a column.
public final class ColumnDeclarations {

  private static final int TARGET_MAX = 10_000;
  private static final String PLAIN = "p";
  private static final Map<String, String> STORAGE =
      Map.of("plain", PLAIN, "external", "e", "extended", "x", "main", "m");
  private static final Map<String, String> COMPRESSION =
      Map.of("default", "", "pglz", "p", "lz4", "l");

  private ColumnDeclarations() {}

  static TableDescriptor alter(TableDescriptor table, Declaration.OfColumn declared) {
    ColumnDescriptor column = DdlContext.column(table, declared.column());
    Declarations.OfColumn old = table.declarations().column(column.id());
    Declarations.OfColumn changed =
        switch (declared.option()) {
          case Declaration.Storage(String kind) -> storage(old, kind, column.type());
          case Declaration.Compression(String method) -> compression(old, method, column.type());
          case Declaration.Statistics(String target) -> old.withStatisticsTarget(target(target));
          case Declaration.Options(var options, boolean reset) ->
              old.withOptions(
                  StorageOptions.changed(old.options(), StorageParameter.COLUMN, options, reset));
        };
    return table.declaring(it -> it.withColumn(column.id(), _ -> changed));
  }

  /// Keeps the STORAGE and the COMPRESSION of a column that the table has just got.
  public static TableDescriptor ofNew(TableDescriptor table, Ddl.ColumnDefinition column) {
    TableDescriptor declared = table;
    for (Declaration.ColumnOption option : column.storage()) {
      declared = alter(declared, new Declaration.OfColumn(column.name(), option));
    }
    return declared;
  }

  /// As in PostgreSQL, ALTER COLUMN TYPE resets storage and compression, and keeps the rest.
  public static TableDescriptor retyped(TableDescriptor table, int oldId, int newId) {
    Declarations.OfColumn kept =
        table.declarations().column(oldId).withStorage("").withCompression("");
    List<StatisticsObject> statistics =
        Each.map(
            table.declarations().statistics(),
            it -> it.withColumns(Each.map(it.columnIds(), id -> id == oldId ? newId : id)));
    return table.declaring(it ->
        it.withColumn(oldId, _ -> Declarations.OfColumn.NONE)
            .withColumn(newId, _ -> kept)
            .withStatistics(statistics));
  }

  /// Copies what LIKE with INCLUDING STORAGE and INCLUDING COMPRESSION copies.
  public static TableDescriptor like(
      TableDescriptor table, TableDescriptor source, boolean storage, boolean compression) {
    Declarations declared = table.declarations();
    for (ColumnDescriptor column : source.visibleColumns()) {
      Declarations.OfColumn original = source.declarations().column(column.id());
      if (!original.equals(Declarations.OfColumn.NONE)) {
        declared =
            declared.withColumn(
                table.column(column.name()).orElseThrow().id(),
                it ->
                    it.withStorage(storage ? original.storage() : "")
                        .withCompression(compression ? original.compression() : ""));
      }
    }
    Declarations copied = declared;
    return table.declaring(_ -> copied);
  }

  private static Declarations.OfColumn storage(
      Declarations.OfColumn old, String kind, SqlType type) {
    String usual = TypeCatalog.of(type).storage();
    String letter =
        kind.equalsIgnoreCase("default") ? usual : STORAGE.get(kind.toLowerCase(Locale.ROOT));
    if (letter == null) {
      throw invalidParameter("invalid storage type \"" + kind + "\"");
    }
    if (usual.equals(PLAIN) && !letter.equals(PLAIN)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "column data type "
              + type.withoutModifiers().displayName()
              + " can only have storage PLAIN");
    }
    return old.withStorage(letter.equals(usual) ? "" : letter);
  }

  private static Declarations.OfColumn compression(
      Declarations.OfColumn old, String method, SqlType type) {
    String letter = COMPRESSION.get(method);
    if (letter == null) {
      throw invalidParameter("invalid compression method \"" + method + "\"");
    }
    if (!letter.isEmpty() && TypeCatalog.of(type).storage().equals(PLAIN)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "column data type "
              + type.withoutModifiers().displayName()
              + " does not support compression");
    }
    return old.withCompression(letter);
  }

  /// Adds PostgreSQL's warning if the declaration sets a target that is too high.
  static SchemaChange warned(SchemaChange change, Declaration declaration) {
    return declaration instanceof Declaration.OfColumn(_, Declaration.Statistics(String target))
        ? warned(change, target)
        : change;
  }

  static SchemaChange warned(SchemaChange change, String target) {
    return !target.equals("default") && Integer.parseInt(target) > TARGET_MAX
        ? change.with(
            new SchemaChange.Notice(
                SqlState.WARNING.code(), "lowering statistics target to " + TARGET_MAX))
        : change;
  }

  static int target(String written) {
    if (written.equals("default")) {
      return Declarations.DEFAULT_TARGET;
    }
    if (!written.matches("-?[0-9]{1,9}")) {
      throw new SqlException(
          SqlState.SYNTAX_ERROR, "statistics target " + written + " is not an integer");
    }
    int target = Integer.parseInt(written);
    if (target < Declarations.DEFAULT_TARGET) {
      throw invalidParameter("statistics target " + target + " is too low");
    }
    return Math.min(target, TARGET_MAX);
  }
}
