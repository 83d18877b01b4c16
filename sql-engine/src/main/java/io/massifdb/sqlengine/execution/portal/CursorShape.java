package io.massifdb.sqlengine.execution.portal;

import io.massifdb.expression.collect.Each;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlfrontend.bind.query.CursorKeys;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The columns of a cursor's plan: those that FETCH shows, then the keys of [CursorKeys].
///
/// @param keyTables for each column of a key, the id of its table
public record CursorShape(List<Column> shown, List<Integer> keyTables, List<Integer> lockedTables) {
  public static CursorShape of(List<Column> all) {
    List<Column> shown =
        Each.filter(
            all, it -> !it.name().equals(CursorKeys.NAME) && !it.name().equals(CursorKeys.LOCKED));
    return new CursorShape(
        shown,
        Each.map(all.subList(shown.size(), all.size()), Column::tableOid),
        all.stream()
            .filter(it -> it.name().equals(CursorKeys.LOCKED))
            .map(Column::tableOid)
            .distinct()
            .toList());
  }

  boolean hasKeyOf(long tableId) {
    return keyTables.contains((int) tableId);
  }

  List<@Nullable Object> key(@Nullable Object[] row, long tableId) {
    int start = shown.size() + keyTables.indexOf((int) tableId);
    int end = shown.size() + keyTables.lastIndexOf((int) tableId) + 1;
    return Arrays.asList(row).subList(start, end);
  }
}
