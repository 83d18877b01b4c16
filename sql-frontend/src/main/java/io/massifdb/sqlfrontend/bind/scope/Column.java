package io.massifdb.sqlfrontend.bind.scope;

import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlSpecialOperator;
import org.jspecify.annotations.Nullable;

/// Identifies a column independently of its position in a row.
public final class Column {
  public enum Kind {
    PLAIN,
    AGGREGATE,
    WINDOW,
    SET
  }

  private final Binding binding;
  private final int id;
  private final int depth;
  private final Kind kind;
  private String name;
  private RelDataType type;
  private boolean padded;
  private @Nullable Column marker;
  private String codePointCollation = "";

  Column(Binding binding, int depth, Kind kind, String name, RelDataType type) {
    this.binding = binding;
    this.id = binding.newId();
    this.depth = depth;
    this.kind = kind;
    this.name = name;
    this.type = type;
  }

  /// The depth of the query level that produces the column.
  public int depth() {
    return depth;
  }

  public Kind kind() {
    return kind;
  }

  public String name() {
    return name;
  }

  /// Gives a computed column the name of the result column, for display in plans.
  public void rename(String other) {
    name = other;
  }

  public RelDataType type() {
    return type;
  }

  /// Whether an outer join gives NULL for it where it finds no row.
  public boolean isPadded() {
    return padded;
  }

  /// Returns the marker that the innermost outer join added to this column's side, if any.
  public @Nullable Column marker() {
    return marker;
  }

  /// @param added a column that is NULL only where the next outer join finds no row of this side
  public void mark(Column added) {
    marker = marker == null && !padded ? added : marker;
  }

  /// See [CodePointCollations].
  public String codePointCollation() {
    return codePointCollation;
  }

  public void collate(String collation) {
    codePointCollation = collation.isEmpty() ? codePointCollation : collation;
  }

  /// Marks the column as being on the nullable side of an outer join.
  public void pad() {
    padded = true;
    makeNullable();
  }

  public void makeNullable() {
    type = binding.types().createTypeWithNullability(type, true);
  }

  public RexNode read() {
    return read(0);
  }

  public RexNode read(int position) {
    return binding.rex().makeCall(type, new Reference(this, position), List.of());
  }

  /// Null unless the node is a column and nothing else.
  public static @Nullable Reference referenceIn(RexNode node) {
    return node instanceof RexCall call && call.getOperator() instanceof Reference reference
        ? reference
        : null;
  }

  /// Stands for a column in an expression until [Rows] knows its field. References to one column
  /// are equal, wherever they are written.
  public static final class Reference extends SqlSpecialOperator {
    private final Column column;
    private final int position;

    private Reference(Column column, int position) {
      super("@" + column.id, SqlKind.OTHER);
      this.column = column;
      this.position = position;
    }

    public Column column() {
      return column;
    }

    public int position() {
      return position;
    }
  }
}
