package io.massifdb.catalog.descriptor;

import java.util.List;
import java.util.Locale;

/// A function that DDL statements call. Its database's descriptor holds it.
///
/// @param id its oid
/// @param tags the command tags for which it fires, in upper case; empty for all
public record EventTrigger(
    long id,
    String name,
    Owner owner,
    Event event,
    List<String> tags,
    long functionId,
    Trigger.Mode mode) {
  /// The kind of object, as COMMENT ON spells it.
  public static final String KIND = "event trigger";

  /// The moments at which a trigger can fire.
  public enum Event {
    DDL_COMMAND_START,
    DDL_COMMAND_END,
    SQL_DROP,
    TABLE_REWRITE,
    LOGIN;

    public String sql() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public EventTrigger {
    tags = List.copyOf(tags);
  }

  /// @param replica whether `session_replication_role` is `replica`
  public boolean firesFor(Event occurred, String tag, boolean replica) {
    return event == occurred && mode.firesIn(replica) && (tags.isEmpty() || tags.contains(tag));
  }

  public EventTrigger withName(String newName) {
    return new EventTrigger(id, newName, owner, event, tags, functionId, mode);
  }

  public EventTrigger withOwner(Owner newOwner) {
    return new EventTrigger(id, name, newOwner, event, tags, functionId, mode);
  }

  public EventTrigger withMode(Trigger.Mode newMode) {
    return new EventTrigger(id, name, owner, event, tags, functionId, newMode);
  }
}
