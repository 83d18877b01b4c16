package io.massifdb.sqlfrontend.bind.scope;

import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.tree.FromItem;
import java.util.function.IntFunction;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// A column that a name can resolve to.
///
/// @param item the FROM item that it belongs to: the join for a merged column; null in DML and in a
///   table's own expressions
/// @param inStar whether `*` includes it
/// @param reader takes the position of the name, returns the value and records the privilege needed
public record Attribute(
    String name,
    @Nullable FromItem item,
    Heading.@Nullable Origin origin,
    boolean inStar,
    IntFunction<RexNode> reader) {

  public RexNode read(int position) {
    return reader.apply(position);
  }

  public Attribute named(String other, @Nullable FromItem owner) {
    return new Attribute(other, owner, origin, inStar, reader);
  }
}
