package io.massifdb.sqlfrontend.parser;

import io.massifdb.expression.Limits;
import io.massifdb.sqlfrontend.tree.Node;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Trees;

/// Keeps a statement within the limits of nesting and depth while it is parsed. Every later stage
/// walks the tree by recursion, and relies on them for its stack.
final class Nesting {
  /// Levels that the statement itself adds (query, FROM, alias), which do not count against the
  /// limit.
  private static final int OWN_LEVELS = 4;

  /// The most tree levels that one token can add.
  private static final int LEVELS_PER_TOKEN = 4;

  private final boolean mayBeDeep;
  private int entries;

  Nesting(int tokens) {
    this.mayBeDeep = tokens > Limits.DEPTH / LEVELS_PER_TOKEN;
  }

  void enter() {
    if (++entries > Limits.NESTING + OWN_LEVELS) {
      throw Limits.tooDeep("Expressions and sub-queries", Limits.NESTING);
    }
  }

  void leave(Node tree) {
    if (--entries == 0) {
      requireShallow(tree);
    }
  }

  void leave(Statement statement) {
    if (--entries == 0) {
      Trees.parts(statement).forEach(this::requireShallow);
    }
  }

  private void requireShallow(Node tree) {
    if (mayBeDeep && Trees.isDeeperThan(tree, Limits.DEPTH + OWN_LEVELS)) {
      throw Limits.tooDeep("Operators and joins", Limits.DEPTH);
    }
  }
}
