package io.massifdb.catalog.grant;

import org.jspecify.annotations.Nullable;

/// A grant that makes a role a member of another. A member can hold one from each grantor.
///
/// @param roleId the role that was granted
/// @param admin whether the member may make others members
/// @param inherit whether the member has the role's privileges; null if the member's attribute
///   INHERIT decides, as in PostgreSQL 15
/// @param set whether the member may SET ROLE
/// @param tiedToGrantor whether the grant lasts only while its grantor has the admin option, as in
///   PostgreSQL 16. Otherwise the grantor is only a note, and may be a role that was dropped.
public record Membership(
    long roleId,
    boolean admin,
    long grantorId,
    @Nullable Boolean inherit,
    boolean set,
    boolean tiedToGrantor) {
  /// A membership as PostgreSQL 15 grants it.
  public Membership(long roleId, boolean admin, long grantorId) {
    this(roleId, admin, grantorId, null, true, false);
  }

  /// @param attribute whether the member has the attribute INHERIT
  public boolean inherits(boolean attribute) {
    return inherit == null ? attribute : inherit;
  }

  /// Changes the options that are not null.
  public Membership withOptions(
      @Nullable Boolean newAdmin, @Nullable Boolean newInherit, @Nullable Boolean newSet) {
    return new Membership(
        roleId,
        newAdmin == null ? admin : newAdmin,
        grantorId,
        newInherit == null ? inherit : newInherit,
        newSet == null ? set : newSet,
        tiedToGrantor);
  }
}
