package io.massifdb.sqlfrontend.bind.scope;

import io.massifdb.catalog.descriptor.StampColumn;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Node;
import io.massifdb.sqlfrontend.tree.Trees;
import java.util.List;

/// Remembers whether a statement uses `xmin` or `ctid`, so that others do not pay for them.
public final class SystemColumnUses {
  private static final List<String> STAMPED = List.of("xmin", "ctid");

  private boolean needsStamp;
  private boolean namesTransactionId;
  private boolean readsCtid;

  /// Looks through a text before it is bound, because its scans are built before its names resolve.
  public void announce(List<Node> text) {
    if (Each.any(text, part -> Trees.any(part, SystemColumnUses::needsStamp))) {
      needsStamp = true;
      namesTransactionId =
          Each.any(text, part -> Trees.any(part, SystemColumnUses::isTransactionId));
    }
  }

  /// Whether a stored text is worth parsing for [#announce].
  public static boolean mayNeedStamp(String sql) {
    return Each.any(STAMPED, sql::contains);
  }

  private static boolean needsStamp(Node node) {
    return node instanceof Expr.ColumnRef name && STAMPED.contains(name.parts().getLast());
  }

  private static boolean isTransactionId(Node node) {
    return node instanceof Expr.Call call
        && (call.simpleName().startsWith("txid_current")
            || call.simpleName().startsWith("pg_current_xact_id"));
  }

  /// Returns the descriptor to scan, which ends with the rows' stamp if a name may need that.
  public TableDescriptor scanned(TableDescriptor table) {
    return needsStamp && !table.isView() ? StampColumn.addTo(table) : table;
  }

  /// Whether the last text that needed the stamp also asks for the transaction's id.
  public boolean namesTransactionId() {
    return namesTransactionId;
  }

  public void noteCtid() {
    readsCtid = true;
  }

  public boolean readsCtid() {
    return readsCtid;
  }
}
