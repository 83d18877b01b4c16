package io.massifdb.sqlengine.transaction.largeobject;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.grant.DefaultGrants;
import io.massifdb.ddl.grant.OwnerGrants;
import io.massifdb.ddl.store.LargeObjectEntry;
import io.massifdb.ddl.store.LargeObjectKeys;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.LargeObjects;
import io.massifdb.kvapi.Key;
import io.massifdb.sqlengine.state.authorization.Authorizer;
import io.massifdb.sqlengine.state.history.History;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.user.SessionUser;
import io.massifdb.systemcatalog.state.SystemState;
import io.massifdb.txnlayer.Transaction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Reads and writes large objects in the session's transaction. Each object has an entry with its
/// length, and content in pages. Missing pages, and the missing tail of a page, read as zeros.
public final class SessionLargeObjects implements LargeObjects {
  static final int PAGE_BYTES = 16 << 10;
  private static final long LENGTH_MAX = 4L << 40;

  private final KvTransaction kv;
  private final CatalogView catalogView;
  private final SessionUser user;
  private final long databaseId;
  private final LongSupplier newOid;
  private final History history;
  private final Map<Long, Descriptor> descriptors = new TreeMap<>();

  /// The transaction that opened the descriptors.
  private @Nullable Transaction openedBy;

  private static final class Descriptor {
    final long oid;
    final boolean writable;
    final long ownerId;
    long position;

    Descriptor(long oid, boolean writable, long ownerId) {
      this.ownerId = ownerId;
      this.oid = oid;
      this.writable = writable;
    }
  }

  public SessionLargeObjects(
      KvTransaction kv,
      CatalogView catalogView,
      SessionUser user,
      long databaseId,
      LongSupplier newOid,
      History history) {
    this.kv = kv;
    this.catalogView = catalogView;
    this.user = user;
    this.databaseId = databaseId;
    this.newOid = newOid;
    this.history = history;
  }

  @Override
  public long create(long oid) {
    user.requireRole(catalogView.catalog());
    long chosen = oid == 0 ? newOid.getAsLong() : oid;
    // A user or a restore may have used ids that this node had already reserved.
    while (oid == 0 && entry(chosen) != null) {
      chosen = newOid.getAsLong();
    }
    if (oid != 0 && entry(chosen) != null) {
      throw new SqlException(
          SqlState.UNIQUE_VIOLATION,
          "duplicate key value violates unique constraint"
              + " \"pg_largeobject_metadata_oid_index\"",
          "Key (oid)=(" + chosen + ") already exists.",
          null);
    }
    CatalogSnapshot present = catalogView.catalog();
    put(
        chosen,
        LargeObjectEntry.of(user.current(), present)
            .withPrivileges(DefaultGrants.ofLargeObjects(user.current(), databaseId, present)));
    return chosen;
  }

  @Override
  public void remove(long oid) {
    objects().remove(oid, owned(oid).length());
    descriptors.values().removeIf(descriptor -> descriptor.oid == oid);
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // compares the transaction by identity
  public long open(long oid, long flags) {
    if ((flags & (READ | WRITE)) == 0) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "invalid flags for opening a large object: " + flags);
    }
    LargeObjectEntry entry = objects().existing(oid);
    requirePrivileges(oid, entry, (flags & WRITE) != 0);
    Transaction open = kv.open();
    if (openedBy != open) {
      openedBy = open;
      descriptors.clear();
    }
    long number = 0;
    while (descriptors.containsKey(number)) {
      number++;
    }
    descriptors.put(number, new Descriptor(oid, (flags & WRITE) != 0, entry.ownerId()));
    return number;
  }

  @Override
  public void close(long descriptor) {
    var _ = find(descriptor);
    descriptors.remove(descriptor);
  }

  @SuppressWarnings("ReferenceEquality")
  private Descriptor find(long number) {
    Descriptor found = openedBy == kv.open() ? descriptors.get(number) : null;
    if (found == null) {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT, "invalid large-object descriptor: " + number);
    }
    return found;
  }

  private Descriptor findWritable(long number) {
    Descriptor found = find(number);
    if (!found.writable) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "large object descriptor " + number + " was not opened for writing");
    }
    return found;
  }

  @Override
  public byte[] read(long descriptor, long length) {
    Descriptor from = find(descriptor);
    long rest = Math.max(length(from) - from.position, 0);
    byte[] content = new byte[(int) Math.min(Math.min(length, rest), Integer.MAX_VALUE - 16)];
    List<Long> pages = pages(from.position, content.length);
    List<byte @Nullable []> stored = stored(from.oid, pages);
    for (int i = 0; i < pages.size(); i++) {
      byte[] page = stored.get(i);
      long start = pages.get(i) * PAGE_BYTES - from.position;
      if (page != null) {
        int skipped = (int) Math.max(-start, 0);
        int to = (int) Math.max(start, 0);
        int count = Math.min(page.length - skipped, content.length - to);
        if (count > 0) {
          System.arraycopy(page, skipped, content, to, count);
        }
      }
    }
    from.position += content.length;
    return content;
  }

  @Override
  public void write(long descriptor, byte[] content) {
    Descriptor to = findWritable(descriptor);
    long length = length(to);
    long end = to.position + content.length;
    requireLength(end);
    List<Long> pages = pages(to.position, content.length);
    // Only the first and the last page can keep part of their old content.
    List<Long> kept = pages.size() <= 2 ? pages : List.of(pages.getFirst(), pages.getLast());
    List<byte @Nullable []> old = stored(to.oid, kept);
    for (long page : pages) {
      int at = kept.indexOf(page);
      byte[] before = at < 0 ? null : old.get(at);
      long start = page * PAGE_BYTES;
      int from = (int) Math.max(to.position - start, 0);
      int until = (int) Math.min(end - start, PAGE_BYTES);
      int size = Math.max(until, before == null ? 0 : before.length);
      byte[] changed = before == null ? new byte[size] : Arrays.copyOf(before, size);
      System.arraycopy(content, (int) (start + from - to.position), changed, from, until - from);
      put(LargeObjectKeys.page(databaseId, to.oid, page), changed);
    }
    if (end > length) {
      setLength(to.oid, end);
    }
    to.position = end;
  }

  @Override
  public long seek(long descriptor, long offset, long whence) {
    Descriptor moved = find(descriptor);
    long base =
        switch ((int) whence) {
          case FROM_START -> 0;
          case FROM_POSITION -> moved.position;
          case FROM_END -> length(moved);
          default ->
              throw new SqlException(
                  SqlState.INVALID_PARAMETER_VALUE, "invalid whence setting: " + whence);
        };
    long target = base + offset;
    if (target < 0 || target > LENGTH_MAX) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "invalid large object seek target: " + target);
    }
    moved.position = target;
    return target;
  }

  @Override
  public void truncate(long descriptor, long length) {
    Descriptor cut = findWritable(descriptor);
    long present = length(cut);
    requireLength(length);
    Transaction open = kv.open();
    long last = length / PAGE_BYTES;
    for (long page = last; page * PAGE_BYTES < present; page++) {
      Key key = LargeObjectKeys.page(databaseId, cut.oid, page);
      byte[] old = page == last ? stored(cut.oid, List.of(page)).getFirst() : null;
      int kept = (int) (length - last * PAGE_BYTES);
      if (old != null && kept > 0) {
        put(key, Arrays.copyOf(old, Math.min(kept, old.length)));
      } else {
        open.writes().delete(key, open.readTimestamp());
      }
    }
    setLength(cut.oid, length);
  }

  private static void requireLength(long length) {
    if (length < 0 || length > LENGTH_MAX) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "invalid large object length: " + length);
    }
  }

  public void changeOwner(long oid, String owner) {
    LargeObjectEntry present = entry(oid);
    if (present == null || !present.owner(user.rights().catalog()).equals(owner)) {
      Authorizer.checkNewOwner(user.rights(), owner);
    }
    put(oid, OwnerGrants.handedOver(owned(oid), owner, catalogView.catalog()));
  }

  /// Returns all large objects of the database in oid order.
  public List<SystemState.LargeObject> all() {
    List<SystemState.LargeObject> found = new ArrayList<>();
    CatalogSnapshot roles = catalogView.catalog();
    // DROP ROLE does not wait for a grant that commits beside it.
    objects()
        .forEach((oid, entry) ->
            found.add(
                new SystemState.LargeObject(
                    oid,
                    entry.owner(roles),
                    entry.keepingRoles(id -> roles.role(id).isPresent()).privileges())));
    return found;
  }

  // ---- storage

  private static List<Long> pages(long position, int length) {
    List<Long> pages = new ArrayList<>();
    for (long page = position / PAGE_BYTES; page * PAGE_BYTES < position + length; page++) {
      pages.add(page);
    }
    return pages;
  }

  /// Reads the current pages, including what the running statement wrote.
  private List<byte @Nullable []> stored(long oid, List<Long> pages) {
    return pages.isEmpty()
        ? List.of()
        : objects()
            .values(
                pages.stream().map(page -> LargeObjectKeys.page(databaseId, oid, page)).toList());
  }

  private StoredLargeObjects objects() {
    return new StoredLargeObjects(kv.open(), databaseId);
  }

  /// Privileges are checked when an object is opened, and again only if the oid has passed to
  /// another owner since.
  private long length(Descriptor open) {
    LargeObjectEntry entry = objects().existing(open.oid);
    if (entry.ownerId() != open.ownerId) {
      requirePrivileges(open.oid, entry, open.writable);
    }
    return entry.length();
  }

  private LargeObjectEntry owned(long oid) {
    LargeObjectEntry entry = objects().existing(oid);
    Rights rights = user.rights();
    if (!rights.owns(Owner.named(entry.owner(rights.catalog())))) {
      throw Authorizer.refusal("must be owner of large object " + oid);
    }
    return entry;
  }

  /// A descriptor that is open for writing can also read, so writing needs SELECT too. Only the
  /// owner may read the past, because it may hold content that was erased before the grant.
  private void requirePrivileges(long oid, LargeObjectEntry entry, boolean writes) {
    Rights rights = user.rights();
    if (!kv.readsPast()) {
      Owner owner = Owner.named(entry.owner(rights.catalog()));
      if (!rights.may("select", owner, entry.privileges())
          || (writes && !rights.may("update", owner, entry.privileges()))) {
        throw Rights.denied("large object", Long.toString(oid));
      }
    } else if (!rights.isUnrestricted()) {
      requireOwnerThenAndNow(oid, entry, rights);
    }
  }

  /// Checking only the current owner is not enough, because any role can reuse the oid of a removed
  /// object.
  private void requireOwnerThenAndNow(long oid, LargeObjectEntry then, Rights rights) {
    LargeObjectEntry byId =
        LargeObjectEntry.of(then.owner(catalogView.catalog()), catalogView.catalog());
    Authorizer.checkLargeObject(rights, oid, byId.owner(rights.catalog()));
    history
        .lastWrite(LargeObjectKeys.entry(databaseId, oid), kv.open().readTimestamp())
        .map(change -> LargeObjectEntry.decode(Objects.requireNonNull(change.value())))
        .ifPresent(last -> Authorizer.checkLargeObject(rights, oid, last.owner(rights.catalog())));
  }

  private @Nullable LargeObjectEntry entry(long oid) {
    return objects().entry(oid);
  }

  private void setLength(long oid, long length) {
    put(oid, objects().existing(oid).withLength(length));
  }

  private void put(long oid, LargeObjectEntry entry) {
    put(LargeObjectKeys.entry(databaseId, oid), entry.encode());
  }

  private void put(Key key, byte[] value) {
    Transaction open = kv.open();
    if (open.isReadOnly()) {
      throw new SqlException(
          SqlState.READ_ONLY_SQL_TRANSACTION,
          "cannot write large objects in a read-only transaction");
    }
    open.writes().put(key, value, open.readTimestamp());
  }
}
