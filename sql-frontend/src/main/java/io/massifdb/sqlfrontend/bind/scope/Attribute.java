package io.massifdb.sqlfrontend.bind.scope;

import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.tree.FromItem;
import java.util.function.IntFunction;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// A column as names find it.
///
/// @param item of FROM that it belongs to: the join for a merged column; null in DML and in the
///   expressions of a table
/// @param inStar whether `*` stands for it
/// @param reader from the position of a name to the value; notes the privilege that reading takes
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
