package io.massifdb.sqlfrontend.bind.scope;

import io.massifdb.catalog.descriptor.StampColumn;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Node;
import io.massifdb.sqlfrontend.tree.Trees;
import java.util.List;

/// Remembers whether a statement uses `xmin` or `ctid`, so that others do not pay for them.
public final class SystemColumnUses {
  private static final List<String> STAMPED = List.of("xmin", "ctid");

  private boolean needsStamp;
  private boolean scansTids;
  private boolean isStatement;
  private boolean readsCtid;
  private boolean readsXmax;

  /// Looks through a text before it is bound, because its scans are built before its names resolve.
  public void announce(List<Node> text) {
    isStatement = true;
    if (Each.any(text, part -> Trees.any(part, SystemColumnUses::needsStamp))) {
      needsStamp = true;
    }
  }

  /// Whether a stored text is worth parsing for [#announce].
  public static boolean mayNeedStamp(String sql) {
    return Each.any(STAMPED, sql::contains);
  }

  private static boolean needsStamp(Node node) {
    return node instanceof Expr.ColumnRef name && STAMPED.contains(name.parts().getLast());
  }

  /// Returns the descriptor to scan, which ends with the rows' stamp if a name may need that.
  public TableDescriptor scanned(TableDescriptor table) {
    scansTids |= Each.any(table.columns(), it -> it.type().kind() == TypeKind.TID);
    return needsStamp && !table.isView() ? StampColumn.addTo(table) : table;
  }

  /// Whether values of `xmin`, `xmax` or `ctid` may occur, also ones that a table has saved.
  public boolean mayHaveValues() {
    return needsStamp || scansTids || readsXmax;
  }

  /// False while only an expression of a definition is bound, which may be stored in compiled form.
  public boolean isStatement() {
    return isStatement;
  }

  public void noteXmax() {
    readsXmax = true;
  }

  public void noteCtid() {
    readsCtid = true;
  }

  public boolean readsCtid() {
    return readsCtid;
  }
}
