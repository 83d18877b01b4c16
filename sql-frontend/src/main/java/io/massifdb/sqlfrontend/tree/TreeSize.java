package io.massifdb.sqlfrontend.tree;

import io.massifdb.kvapi.admission.Work;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.jspecify.annotations.Nullable;

/// Measures a tree without recursion, and no further than asked.
public final class TreeSize {
  private TreeSize() {}

  public static boolean isAtMost(SqlNode tree, int nodes) {
    Deque<SqlNode> open = new ArrayDeque<>(List.of(tree));
    int seen = 1;
    while (!open.isEmpty()) {
      for (SqlNode child : children(open.pop())) {
        if (child != null) {
          if (++seen > nodes) {
            return false;
          }
          open.push(child);
        }
      }
    }
    return true;
  }

  /// Lists do not count as levels.
  public static boolean isDeeperThan(SqlNode tree, int levels) {
    List<SqlNode> level = List.of(tree);
    for (int depth = 0; !level.isEmpty(); depth++) {
      if (depth > levels) {
        return true;
      }
      List<SqlNode> below = new ArrayList<>();
      level.forEach(node -> addCalls(node, below));
      level = below;
    }
    return false;
  }

  private static void addCalls(SqlNode parent, List<SqlNode> calls) {
    Work.checkpoint();
    for (SqlNode child : children(parent)) {
      if (child instanceof SqlCall) {
        calls.add(child);
      } else if (child instanceof SqlNodeList) {
        addCalls(child, calls);
      }
    }
  }

  private static List<? extends @Nullable SqlNode> children(SqlNode node) {
    return switch (node) {
      case SqlCall call -> call.getOperandList();
      case SqlNodeList list -> list;
      default -> List.of();
    };
  }
}
