package io.massifdb.sqlfrontend.validate;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.jspecify.annotations.Nullable;

/// A column of a table gets another name, and the query of a view that reads it follows: its text
/// names the column anew, and what was called after it in a select list keeps the old name.
public final class RenamedColumn extends SqlBasicVisitor<@Nullable Void> {
  /// Text in place of the characters up to `end`.
  private record Edit(int end, String text) {}

  private final String query;
  private final String oldName;
  private final ColumnPlaces places;

  /// By their first characters, from 0.
  private final SortedMap<Integer, Edit> edits = new TreeMap<>();

  /// Where `*` stands, which names all columns.
  private final Set<Integer> stars = new HashSet<>();

  private RenamedColumn(String query, String oldName, ColumnPlaces places) {
    this.query = query;
    this.oldName = oldName;
    this.places = places;
  }

  /// The text under the new name; null where it cannot follow, as with `*` in a sub-query or with
  /// USING.
  ///
  /// @param before the catalog with the old name
  /// @param after the catalog with the new one
  public static @Nullable String in(
      String query,
      TableDescriptor table,
      int columnId,
      ValidationContext before,
      ValidationContext after) {
    String newName = after.catalog().table(table.id()).orElseThrow().column(columnId).name();
    ColumnPlaces places = new ColumnPlaces(table.id(), columnId);
    try {
      List<SqlType> types = types(query, before.withScope(AccessScope.lookingFor(places)));
      String changed =
          new RenamedColumn(query, table.column(columnId).name(), places).changed(newName);
      return changed != null && types(changed, after).equals(types) ? changed : null;
    } catch (SqlException _) {
      return null;
    }
  }

  private static List<SqlType> types(String query, ValidationContext context) {
    return Validator.validate(QueryTrees.ofView(query), context).columns().stream()
        .map(ValidatedQuery.Column::type)
        .toList();
  }

  private @Nullable String changed(String newName) {
    QueryTrees.ofView(query).accept(this);
    for (int start : places.starts()) {
      if (stars.contains(start)) {
        continue;
      }
      int from = offset(start);
      String written = written(from);
      if (written == null) {
        return null;
      }
      edits.put(from, new Edit(from + written.length(), Quoting.identifier(newName)));
    }
    StringBuilder text = new StringBuilder();
    int copied = 0;
    for (Map.Entry<Integer, Edit> edit : edits.entrySet()) {
      text.append(query, copied, edit.getKey()).append(edit.getValue().text());
      copied = edit.getValue().end();
    }
    return text.append(query, copied, query.length()).toString();
  }

  private int offset(int column) {
    return query.offsetByCodePoints(0, column - 1);
  }

  /// The old name as it stands there, perhaps in quotes; null when there is something else.
  private @Nullable String written(int from) {
    String quoted = '"' + oldName.replace("\"", "\"\"") + '"';
    if (query.startsWith(quoted, from)) {
      return quoted;
    }
    boolean plain = query.regionMatches(true, from, oldName, 0, oldName.length());
    int end = from + oldName.length();
    boolean longer = end < query.length() && Character.isJavaIdentifierPart(query.charAt(end));
    return plain && !longer ? query.substring(from, end) : null;
  }

  /// Results that are called after the column without saying so.
  @Override
  public @Nullable Void visit(SqlCall call) {
    if (call instanceof SqlSelect select) {
      for (SqlNode item : select.getSelectList()) {
        if (item instanceof SqlIdentifier name && name.isStar()) {
          stars.add(name.getParserPosition().getColumnNum());
          stars.add(ColumnPlaces.startOf(name));
        } else if (item instanceof SqlIdentifier name) {
          keepName(name.names.getLast(), name);
        } else if (item.getKind() == SqlKind.AS
            && ((SqlCall) item).operand(1) instanceof SqlIdentifier alias
            && alias.getParserPosition().equals(((SqlCall) item).operand(0).getParserPosition())) {
          keepName(alias.getSimple(), item);
        }
      }
    }
    return super.visit(call);
  }

  private void keepName(String name, SqlNode item) {
    SqlParserPos pos = item.getParserPosition();
    int end = pos.getEndColumnNum() + 1;
    if (name.equals(oldName) && !places.starts().subSet(pos.getColumnNum(), end).isEmpty()) {
      edits.put(offset(end), new Edit(offset(end), " AS " + Quoting.identifier(oldName)));
    }
  }
}
