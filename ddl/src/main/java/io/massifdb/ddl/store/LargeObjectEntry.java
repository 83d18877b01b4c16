package io.massifdb.ddl.store;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// The length and the owner of a large object.
///
/// @param ownerId 0 if the entry names its owner instead, as it does before format 7 and for a
///   trusted user without a role
/// @param ownerName empty if the entry has an id, or if the object belongs to nobody
public record LargeObjectEntry(long length, long ownerId, String ownerName) {
  /// Precedes an id. No name begins with it.
  private static final byte BY_ID = 0;

  public static LargeObjectEntry of(long length, String owner, CatalogSnapshot catalog) {
    return catalog
        .role(owner)
        .map(role -> new LargeObjectEntry(length, role.id(), ""))
        .orElseGet(() -> new LargeObjectEntry(length, 0, owner));
  }

  /// The owner's name; empty if the role is gone.
  public String owner(CatalogSnapshot catalog) {
    return ownerId == 0 ? ownerName : catalog.role(ownerId).map(RoleDescriptor::name).orElse("");
  }

  public LargeObjectEntry withLength(long other) {
    return new LargeObjectEntry(other, ownerId, ownerName);
  }

  /// @param id 0 for no owner
  public LargeObjectEntry withOwner(long id) {
    return new LargeObjectEntry(length, id, "");
  }

  public static LargeObjectEntry decode(byte[] bytes) {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    long length = buffer.getLong();
    return buffer.hasRemaining() && bytes[Long.BYTES] == BY_ID
        ? new LargeObjectEntry(length, buffer.getLong(Long.BYTES + 1), "")
        : new LargeObjectEntry(length, 0, StandardCharsets.UTF_8.decode(buffer).toString());
  }

  public byte[] encode() {
    if (ownerId != 0) {
      return ByteBuffer.allocate(2 * Long.BYTES + 1)
          .putLong(length)
          .put(BY_ID)
          .putLong(ownerId)
          .array();
    }
    byte[] name = ownerName.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(Long.BYTES + name.length).putLong(length).put(name).array();
  }
}
