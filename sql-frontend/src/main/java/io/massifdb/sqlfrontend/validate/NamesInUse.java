package io.massifdb.sqlfrontend.validate;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.jspecify.annotations.Nullable;

/// The names in a tree that is not validated yet, told apart by where they stand.
final class NamesInUse {
  /// What the items of FROM are called, in sub-queries too.
  final Set<String> relations = new TreeSet<>();

  /// Columns, whole rows and stars.
  final List<SqlIdentifier> values = new ArrayList<>();

  NamesInUse(SqlNode tree) {
    inValue(tree);
  }

  private void inValue(@Nullable SqlNode node) {
    switch (node) {
      case SqlIdentifier id -> values.add(id);
      case SqlNodeList list -> list.forEach(this::inValue);
      case SqlSelect select -> {
        inFrom(select.getFrom());
        select.getOperandList().stream()
            .filter(part -> !Objects.equals(part, select.getFrom()))
            .forEach(this::inValue);
      }
      case SqlCall call when call.getKind() == SqlKind.AS -> inValue(call.operand(0));
      case SqlCall call -> call.getOperandList().forEach(this::inValue);
      case null, default -> {}
    }
  }

  private void inFrom(@Nullable SqlNode node) {
    switch (node) {
      case SqlIdentifier id -> relations.add(id.names.getLast());
      case SqlJoin join -> {
        inFrom(join.getLeft());
        inFrom(join.getRight());
        inValue(join.getCondition());
      }
      case SqlCall call when call.getKind() == SqlKind.AS -> {
        inFrom(call.operand(0));
        inFrom(call.operand(1));
      }
      case SqlCall call when call.getKind() == SqlKind.LATERAL -> inFrom(call.operand(0));
      case null, default -> inValue(node);
    }
  }
}
