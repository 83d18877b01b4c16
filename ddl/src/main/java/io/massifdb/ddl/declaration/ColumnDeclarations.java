package io.massifdb.ddl.declaration;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Declarations;
import io.massifdb.catalog.descriptor.StatisticsObject;
import io.massifdb.catalog.descriptor.TableDescriptor;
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

  static TableDescriptor alter(
      TableDescriptor table, Declaration.OfColumn declared, Warnings warnings) {
    String name = last(declared.column());
    ColumnDescriptor column = table.column(name).filter(it -> !it.hidden()).orElse(null);
    if (column == null) {
      warnings.add("column \"%s\" of relation \"%s\" does not exist".formatted(name, table.name()));
      return table;
    }
    Declarations.OfColumn old = table.declarations().column(column.id());
    Declarations.OfColumn changed =
        switch (declared.option()) {
          case Declaration.Storage(String kind) -> storage(old, kind, column.type(), warnings);
          case Declaration.Compression(String method) ->
              compression(old, method, column.type(), warnings);
          case Declaration.Statistics(String target) ->
              old.withStatisticsTarget(target(target, old.statisticsTarget(), warnings));
          case Declaration.Options(var options, boolean reset) ->
              old.withOptions(
                  warnings.changed(old.options(), StorageParameter.COLUMN, options, reset));
        };
    return table.declaring(it -> it.withColumn(column.id(), _ -> changed));
  }

  /// Keeps the STORAGE and the COMPRESSION of a column that the table has just got.
  public static TableDescriptor ofNew(
      TableDescriptor table, Ddl.ColumnDefinition column, Warnings warnings) {
    TableDescriptor declared = table;
    for (Declaration.ColumnOption option : column.storage()) {
      declared = alter(declared, new Declaration.OfColumn(column.name(), option), warnings);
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
      Declarations.OfColumn old, String kind, SqlType type, Warnings warnings) {
    String usual = TypeCatalog.of(type).storage();
    String letter =
        kind.equalsIgnoreCase("default") ? usual : STORAGE.get(kind.toLowerCase(Locale.ROOT));
    if (letter == null) {
      warnings.add("invalid storage type \"" + kind + "\"");
      return old;
    }
    if (usual.equals(PLAIN) && !letter.equals(PLAIN)) {
      warnings.add(
          "column data type "
              + type.withoutModifiers().displayName()
              + " can only have storage PLAIN");
      return old;
    }
    return old.withStorage(letter.equals(usual) ? "" : letter);
  }

  private static Declarations.OfColumn compression(
      Declarations.OfColumn old, String method, SqlType type, Warnings warnings) {
    String letter = COMPRESSION.get(method);
    if (letter == null) {
      warnings.add("invalid compression method \"" + method + "\"");
      return old;
    }
    if (!letter.isEmpty() && TypeCatalog.of(type).storage().equals(PLAIN)) {
      warnings.add(
          "column data type "
              + type.withoutModifiers().displayName()
              + " does not support compression");
      return old;
    }
    return old.withCompression(letter);
  }

  /// Returns the written statistics target, or the old one if that is not valid.
  static int target(String written, int old, Warnings warnings) {
    if (written.equals("default")) {
      return Declarations.DEFAULT_TARGET;
    }
    if (!written.matches("-?[0-9]{1,9}")) {
      warnings.add("statistics target " + written + " is not an integer");
      return old;
    }
    int target = Integer.parseInt(written);
    if (target < Declarations.DEFAULT_TARGET) {
      warnings.add("statistics target " + target + " is too low");
      return old;
    }
    if (target > TARGET_MAX) {
      warnings.add("lowering statistics target to " + TARGET_MAX);
    }
    return Math.min(target, TARGET_MAX);
  }
}
