package io.massifdb.catalog.descriptor;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.grant.Membership;
import io.massifdb.catalog.privilege.Rights;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A role (user or group). Immutable.
///
/// @param scramVerifier the stored SCRAM-SHA-256 verifier in PostgreSQL's text form
///   (`SCRAM-SHA-256$iterations:salt$StoredKey:ServerKey`) or an MD5 hash, null if no password was
///   set
/// @param connectionLimit -1 for none
/// @param memberOf the grants of roles to this one
/// @param settings what its sessions begin with
/// @param validUntil when its password expires, in microseconds since 1970; null if not set
/// @param replication whether it was given the attribute REPLICATION
/// @param bypassRowSecurity whether it was given BYPASSRLS
public record RoleDescriptor(
    long id,
    String name,
    boolean login,
    boolean superuser,
    boolean createDatabase,
    boolean createRole,
    boolean inherit,
    int connectionLimit,
    @Nullable String scramVerifier,
    List<Membership> memberOf,
    long version,
    List<DefaultSetting> settings,
    @Nullable Long validUntil,
    boolean replication,
    boolean bypassRowSecurity,
    ObjectComments comments)
    implements Descriptor, Commented {

  /// The role that owns the schema `public` of each database. Whoever owns the database has its
  /// rights there, see [Rights#owner].
  public static final String DATABASE_OWNER = "pg_database_owner";

  /// The id of the superuser that a cluster starts with, as in PostgreSQL.
  public static final long BOOTSTRAP_ID = 10;

  public static final long DATABASE_OWNER_ID = 6171;

  public RoleDescriptor {
    requireNonNull(name);
    memberOf = List.copyOf(memberOf);
    settings = List.copyOf(settings);
  }

  /// The role that a new cluster starts with.
  public static RoleDescriptor superuser(long id, String name) {
    return new RoleDescriptor(
        id,
        name,
        true,
        true,
        true,
        true,
        true,
        -1,
        null,
        List.of(),
        1,
        List.of(),
        null,
        false,
        false,
        ObjectComments.NONE);
  }

  /// Creates a role with default attributes.
  public static RoleDescriptor plain(long id, String name) {
    return new RoleDescriptor(
        id,
        name,
        false,
        false,
        false,
        false,
        true,
        -1,
        null,
        List.of(),
        1,
        List.of(),
        null,
        false,
        false,
        ObjectComments.NONE);
  }

  /// Creates the role [#DATABASE_OWNER], with PostgreSQL's oid.
  public static RoleDescriptor databaseOwner() {
    return plain(DATABASE_OWNER_ID, DATABASE_OWNER);
  }

  /// As in PostgreSQL, the bootstrap role is shown with the attribute from the start.
  public boolean showsReplication() {
    return replication || isBootstrap();
  }

  public boolean showsBypassRowSecurity() {
    return bypassRowSecurity || isBootstrap();
  }

  public boolean isBootstrap() {
    return id == BOOTSTRAP_ID;
  }

  public RoleDescriptor withScramVerifier(@Nullable String verifier) {
    return edit(copy -> copy.scramVerifier = verifier);
  }

  public boolean isDirectMemberOf(long roleId) {
    return memberOf.stream().anyMatch(membership -> membership.roleId() == roleId);
  }

  public boolean hasAdminOption(long roleId) {
    return memberOf.stream().anyMatch(it -> it.admin() && it.roleId() == roleId);
  }

  public RoleDescriptor withMemberOf(List<Membership> memberships) {
    return next(copy -> copy.memberOf = memberships);
  }

  public RoleDescriptor withName(String newName) {
    return next(copy -> copy.name = newName);
  }

  public RoleDescriptor withSettings(List<DefaultSetting> newSettings) {
    return next(copy -> copy.settings = newSettings);
  }

  @Override
  public RoleDescriptor withVersion(long newVersion) {
    return edit(copy -> copy.version = newVersion);
  }

  @Override
  public RoleDescriptor withComments(ObjectComments changed) {
    return edit(copy -> copy.comments = changed);
  }

  /// Returns the next version, with the change.
  private RoleDescriptor next(Consumer<Builder> change) {
    return edit(change.andThen(copy -> copy.version = version + 1));
  }

  private RoleDescriptor edit(Consumer<Builder> change) {
    Builder copy = new Builder();
    change.accept(copy);
    return copy.build();
  }

  private final class Builder {
    String name = name();
    @Nullable String scramVerifier = scramVerifier();
    List<Membership> memberOf = memberOf();
    long version = version();
    List<DefaultSetting> settings = settings();
    ObjectComments comments = comments();

    RoleDescriptor build() {
      return new RoleDescriptor(
          id,
          name,
          login,
          superuser,
          createDatabase,
          createRole,
          inherit,
          connectionLimit,
          scramVerifier,
          memberOf,
          version,
          settings,
          validUntil,
          replication,
          bypassRowSecurity,
          comments);
    }
  }
}
