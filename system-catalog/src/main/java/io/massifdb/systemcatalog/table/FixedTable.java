package io.massifdb.systemcatalog.table;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.sqlfrontend.algebra.SystemColumn;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.listing.ResourceLines;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A table whose rows are the same in every database of every cluster: a file of its name on the
/// class path, in PostgreSQL's COPY text format. The columns that later versions add come last, and
/// are NULL where a line ends before them.
public final class FixedTable extends ListedTable {
  private final List<List<@Nullable Object>> content = new ArrayList<>();

  public FixedTable(String name) {
    this(name, _ -> true);
  }

  /// Keeps only the rows that pass the test.
  public FixedTable(String name, Predicate<List<@Nullable Object>> test) {
    super(name);
    List<SystemColumn> columns = columns();
    for (String line : ResourceLines.of(name + ".txt")) {
      List<@Nullable Object> row = new ArrayList<>();
      String[] fields = line.split("\t", -1);
      for (int i = 0; i < columns.size(); i++) {
        row.add(
            i >= fields.length || fields[i].equals("\\N")
                ? null
                : TextParser.parse(fields[i], columns.get(i).type(), EvaluationContext.NONE));
      }
      if (test.test(row)) {
        content.add(row);
      }
    }
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    rows.addAll(content);
  }

  public List<List<@Nullable Object>> content() {
    return content;
  }
}
