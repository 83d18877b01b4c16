package io.massifdb.sqlfrontend.bind.scope;

import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RowSecurity;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.sqlfrontend.bind.result.Access;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Records the privileges that a statement needs, and which role must hold them.
public final class AccessLog {
  /// Records nothing. Used for a table's own expressions, such as checks, which need no privileges.
  public static final AccessLog NONE = new AccessLog(null, null);

  private final @Nullable Set<Access> log;
  private final @Nullable Owner owner;
  private boolean hasRead;

  /// See [#below].
  private @Nullable AccessLog above;

  private final List<Runnable> onFirstRead = new ArrayList<>(0);

  AccessLog(@Nullable Set<Access> log, @Nullable Owner owner) {
    this.log = log;
    this.owner = owner;
  }

  /// Returns the log for accesses through a view: they use its owner's privileges, or the current
  /// user's under `security_invoker`.
  public AccessLog through(TableDescriptor view) {
    boolean invoker = view.properties().security().has(RowSecurity.Option.SECURITY_INVOKER);
    return new AccessLog(log, invoker ? null : view.owner());
  }

  /// Returns a log that shares the records but tracks [#hasRead] separately.
  public AccessLog withOwnReadFlag() {
    return new AccessLog(log, owner);
  }

  /// The same log for a relation that a statement changes through a view. As in PostgreSQL, what
  /// the view's own condition reads of it counts only once the statement reads the view.
  public AccessLog below(AccessLog ofView) {
    AccessLog below = withOwnReadFlag();
    below.above = ofView;
    return below;
  }

  /// Records that the statement reads rows, even if it names no column.
  public void noteRead() {
    if (log != null && !hasRead) {
      hasRead = true;
      onFirstRead.forEach(Runnable::run);
    }
  }

  /// The role that needs the privileges; null for the current user.
  public @Nullable Owner owner() {
    return owner;
  }

  public boolean hasRead() {
    return hasRead;
  }

  public void note(Access.OnPolicies access) {
    if (log != null) {
      log.add(access);
    }
  }

  public void note(Access.WithoutIdentity access) {
    if (log != null) {
      log.add(access);
    }
  }

  public void note(Access.InPast access) {
    if (log != null) {
      log.add(access);
    }
  }

  /// @param columnId as in [Access.OnRelation]
  public void note(Relation relation, String privilege, int columnId) {
    if (log != null) {
      log.add(new Access.OnRelation(relation.id(), privilege, columnId, owner));
    }
  }

  public void reads(Relation relation, int columnId) {
    if (above != null && !above.hasRead) {
      above.onFirstRead.add(() -> reads(relation, columnId));
      return;
    }
    noteRead();
    note(relation, "select", columnId);
  }

  /// Whether the log records for the current user.
  boolean isForCurrentUser() {
    return log != null && owner == null;
  }

  void uses(long schemaId) {
    if (log != null) {
      log.add(new Access.OnSchema(schemaId));
    }
  }
}
