package io.massifdb.sqlfrontend.tree;

import org.jspecify.annotations.Nullable;

/// The options of a membership that a statement names; null for the others. REVOKE ... OPTION FOR
/// names its option as false.
public record MembershipOptions(
    @Nullable Boolean admin, @Nullable Boolean inherit, @Nullable Boolean set) {
  public static final MembershipOptions NONE = new MembershipOptions(null, null, null);
  public static final MembershipOptions ADMIN = new MembershipOptions(true, null, null);
}
