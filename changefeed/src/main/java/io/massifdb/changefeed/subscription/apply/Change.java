package io.massifdb.changefeed.subscription.apply;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A change of one row. An INSERT has no `before`, and a DELETE has no `after`.
///
/// @param lsn the commit position of its transaction on the publisher
/// @param before the values by which the row is found
public record Change(
    long lsn,
    Message.Relation relation,
    @Nullable List<Message.Value> before,
    @Nullable List<Message.Value> after) {

  public Change {
    int width = relation.columns().size();
    if ((before != null && before.size() != width) || (after != null && after.size() != width)) {
      throw Message.malformed();
    }
  }

  String verb() {
    return before == null ? "INSERT" : after == null ? "DELETE" : "UPDATE";
  }
}
