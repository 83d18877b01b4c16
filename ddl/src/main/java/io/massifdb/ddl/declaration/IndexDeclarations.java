package io.massifdb.ddl.declaration;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.descriptor.Declarations;
import io.massifdb.catalog.descriptor.HashSharding;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.IndexMethod;
import io.massifdb.catalog.descriptor.OptionList;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.inverted.OperatorClass;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.Declaration;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.systemcatalog.builtin.AccessMethods;
import io.massifdb.systemcatalog.builtin.OrderedClass;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.calcite.sql.SqlIdentifier;

/// The storage parameters, operator classes and statistics targets of an index.
public final class IndexDeclarations {

  private IndexDeclarations() {}

  /// Keeps what was declared of an index that the table has just got.
  ///
  /// @param elements empty for a PRIMARY KEY or UNIQUE constraint
  public static TableDescriptor ofNew(
      TableDescriptor table,
      IndexDescriptor index,
      List<Statement.IndexElement> elements,
      Map<String, String> parameters) {
    TenancyOptions.requireNoneFor(index, parameters);
    String method = AccessMethods.of(table, index);
    IndexMethod inverted = index.method();
    List<IndexColumn> keys = HashSharding.columns(table, index);
    Declarations.OfIndex declared = Declarations.OfIndex.NONE;
    for (int place = 0; place < elements.size(); place++) {
      Statement.IndexElement element = elements.get(place);
      OperatorClass own = inverted == null ? null : inverted.operatorClass(place);
      SqlType type = table.column(keys.get(place).columnId()).type();
      String name = own == null ? orderedClass(method, element, type) : "";
      OptionList options =
          own == null
              ? OptionList.NONE
              : OptionList.NONE.with(
                  StorageOptions.checked(method + "." + own.name(), element.classOptions()));
      declared = declared.withKey(place, it -> it.withClass(name, options));
    }
    Declarations.OfIndex all = declared;
    Map<String, String> written = new LinkedHashMap<>(parameters);
    if (method.equals("hash")) {
      written.remove(HashSharding.OPTION); // The key of the index holds it.
    }
    return withParameters(
        table.declaring(it -> it.withIndex(index, _ -> all)),
        index,
        OptionList.NONE.with(StorageOptions.checked(method, written)));
  }

  /// Returns the name under which the element's class of `btree` or `hash` is kept; empty for the
  /// default.
  public static String orderedClass(String method, Statement.IndexElement element, SqlType type) {
    SqlIdentifier written = element.operatorClass();
    if (written == null) {
      return "";
    }
    OrderedClass named = OrderedClass.named(method, last(written)).orElse(null);
    if (named == null) {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT,
          "operator class \"%s\" does not exist for access method \"%s\""
              .formatted(String.join(".", written.names), method));
    }
    requireAccepts(named, type);
    return named.equals(OrderedClass.defaultFor(method, type)) ? "" : named.name();
  }

  private static void requireAccepts(OrderedClass named, SqlType type) {
    if (!named.accepts(type)) {
      throw new SqlException(
          SqlState.DATATYPE_MISMATCH,
          "operator class \"%s\" does not accept data type %s"
              .formatted(named.name(), type.withoutModifiers().displayName()));
    }
  }

  /// Refuses a new type of a column that a written class does not accept, and forgets the options
  /// of a default class that the type replaces.
  ///
  /// @param old the table before the change
  public static TableDescriptor retyped(TableDescriptor table, TableDescriptor old) {
    TableDescriptor result = table;
    for (IndexDescriptor index : table.indexes()) {
      String method = AccessMethods.of(table, index);
      IndexMethod now = index.method();
      IndexMethod before = old.index(index.name()).map(IndexDescriptor::method).orElse(null);
      for (var key : table.declarations().index(index).keys().entrySet()) {
        int place = key.getKey();
        SqlType type =
            table.column(HashSharding.columns(table, index).get(place).columnId()).type();
        OrderedClass.named(method, key.getValue().operatorClass())
            .ifPresent(it -> requireAccepts(it, type));
        if (now != null
            && before != null
            && !Objects.equals(now.operatorClass(place), before.operatorClass(place))) {
          result =
              result.declaring(all ->
                  all.withIndex(
                      index, it -> it.withKey(place, each -> each.withClass("", OptionList.NONE))));
        }
      }
    }
    return result;
  }

  /// ALTER INDEX.
  public static SchemaChange alter(
      DdlContext.FoundIndex found, Declaration declaration, DdlContext context) {
    TableDescriptor table = found.table();
    IndexDescriptor index = found.index();
    TableDescriptor changed =
        switch (declaration) {
          case Declaration.Parameters(var options, boolean reset) -> {
            if (options.containsKey(HashSharding.OPTION)) {
              throw new SqlException(
                  SqlState.INVALID_PARAMETER_VALUE,
                  "the bucket_count of an index cannot be changed");
            }
            TenancyOptions.requireNoneFor(index, options);
            OptionList old = table.declarations().parameters(index);
            yield withParameters(
                table,
                index,
                StorageOptions.changed(old, AccessMethods.of(table, index), options, reset));
          }
          case Declaration.OfColumn(var column, Declaration.Statistics(String target)) ->
              withTarget(table, index, last(column), target);
          default ->
              throw new SqlException(
                  SqlState.WRONG_OBJECT_TYPE,
                  "this ALTER action cannot be performed on index \"" + index.name() + "\"");
        };
    return ColumnDeclarations.warned(
        TableDeclarations.stored(table, changed, context), declaration);
  }

  private static void requireValidGraph(Map<String, String> parameters) {
    // Neither has an effect, but pgvector would refuse a dump that breaks its rule.
    if (Double.parseDouble(parameters.getOrDefault("ef_construction", "64"))
        < 2 * Double.parseDouble(parameters.getOrDefault("m", "16"))) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          "ef_construction must be greater than or equal to 2 * m");
    }
  }

  private static TableDescriptor withParameters(
      TableDescriptor table, IndexDescriptor index, OptionList parameters) {
    IndexMethod method = index.method();
    requireValidGraph(parameters.values());
    return method == null
        ? table.declaring(all -> all.withIndex(index, it -> it.withParameters(parameters)))
        : table.withIndexChanged(index.withMethod(method.withOptions(parameters)));
  }

  /// @param column the number of a key, from 1
  private static TableDescriptor withTarget(
      TableDescriptor table, IndexDescriptor index, String column, String target) {
    List<IndexColumn> keys = HashSharding.columns(table, index);
    int place = column.matches("[0-9]{1,4}") ? Integer.parseInt(column) - 1 : -1;
    if (place < 0 || place >= keys.size()) {
      throw new SqlException(
          SqlState.UNDEFINED_COLUMN,
          "column number %s of relation \"%s\" does not exist".formatted(column, index.name()));
    }
    if (!table.column(keys.get(place).columnId()).hidden()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "cannot alter statistics on non-expression column %s of index \"%s\""
              .formatted(column, index.name()));
    }
    int changed = ColumnDeclarations.target(target);
    return table.declaring(all ->
        all.withIndex(index, it -> it.withKey(place, key -> key.withStatisticsTarget(changed))));
  }
}
