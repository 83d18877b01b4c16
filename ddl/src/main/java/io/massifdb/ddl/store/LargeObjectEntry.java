package io.massifdb.ddl.store;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.grant.Privilege;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/// The length, the owner and the privileges of a large object.
///
/// @param ownerId 0 if the entry names its owner instead, as it does before format 7 and for a
///   trusted user without a role
/// @param ownerName empty if the entry has an id, or if the object belongs to nobody
public record LargeObjectEntry(
    long length, long ownerId, String ownerName, List<Privilege> privileges) {
  /// Precedes an id. No name begins with it.
  private static final byte BY_ID = 0;

  private static final int GRANT_BYTES = 2 * Long.BYTES + 1;
  private static final int UPDATE = 1;
  private static final int GRANTABLE = 2;

  public LargeObjectEntry {
    privileges = List.copyOf(privileges);
  }

  /// An empty object on which nothing is granted.
  public static LargeObjectEntry of(String owner, CatalogSnapshot catalog) {
    return new LargeObjectEntry(0, 0, "", List.of()).withOwner(owner, catalog);
  }

  /// The owner's name; empty if the role is gone.
  public String owner(CatalogSnapshot catalog) {
    return ownerId == 0 ? ownerName : catalog.role(ownerId).map(RoleDescriptor::name).orElse("");
  }

  public LargeObjectEntry withLength(long other) {
    return new LargeObjectEntry(other, ownerId, ownerName, privileges);
  }

  /// @param id 0 for no owner
  public LargeObjectEntry withOwner(long id) {
    return new LargeObjectEntry(length, id, "", privileges);
  }

  public LargeObjectEntry withOwner(String owner, CatalogSnapshot catalog) {
    return catalog
        .role(owner)
        .map(role -> withOwner(role.id()))
        .orElseGet(() -> new LargeObjectEntry(length, 0, owner, privileges));
  }

  public LargeObjectEntry withPrivileges(List<Privilege> changed) {
    return new LargeObjectEntry(length, ownerId, ownerName, changed);
  }

  /// Drops the grants to the roles that fail the test. What such a role has granted counts as
  /// granted by the owner.
  public LargeObjectEntry keepingRoles(LongPredicate exists) {
    List<Privilege> kept = List.of();
    for (Privilege it : privileges) {
      if (it.roleId() <= Privilege.PUBLIC || exists.test(it.roleId())) {
        long grantor =
            it.grantorId() != Privilege.PUBLIC && exists.test(it.grantorId())
                ? it.grantorId()
                : Privilege.PUBLIC;
        kept =
            Privilege.with(kept, new Privilege(it.roleId(), it.name(), 0, it.grantable(), grantor));
      }
    }
    return withPrivileges(kept);
  }

  public static LargeObjectEntry decode(byte[] bytes) {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    long length = buffer.getLong();
    long ownerId = 0;
    List<Privilege> privileges = new ArrayList<>();
    if (buffer.hasRemaining() && bytes[Long.BYTES] == BY_ID) {
      ownerId = buffer.position(Long.BYTES + 1).getLong();
      for (int count = buffer.hasRemaining() ? buffer.getInt() : 0; count > 0; count--) {
        int flags = buffer.get();
        String name = (flags & UPDATE) == 0 ? "select" : "update";
        privileges.add(
            new Privilege(buffer.getLong(), name, 0, (flags & GRANTABLE) != 0, buffer.getLong()));
      }
    }
    return new LargeObjectEntry(
        length, ownerId, StandardCharsets.UTF_8.decode(buffer).toString(), privileges);
  }

  public byte[] encode() {
    byte[] name = ownerName.getBytes(StandardCharsets.UTF_8);
    int grants = privileges.isEmpty() ? 0 : Integer.BYTES + privileges.size() * GRANT_BYTES;
    int id = ownerId == 0 && grants == 0 ? 0 : 1 + Long.BYTES;
    ByteBuffer buffer = ByteBuffer.allocate(Long.BYTES + id + grants + name.length).putLong(length);
    if (id > 0) {
      buffer.put(BY_ID).putLong(ownerId);
    }
    if (grants > 0) {
      buffer.putInt(privileges.size());
    }
    for (Privilege it : privileges) {
      int flags = (it.name().equals("update") ? UPDATE : 0) | (it.grantable() ? GRANTABLE : 0);
      buffer.put((byte) flags).putLong(it.roleId()).putLong(it.grantorId());
    }
    return buffer.put(name).array();
  }
}
