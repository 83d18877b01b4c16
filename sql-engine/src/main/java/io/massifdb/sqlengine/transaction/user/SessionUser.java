package io.massifdb.sqlengine.transaction.user;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.privilege.PastRead;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlengine.state.authorization.Authorizer;
import io.massifdb.sqlengine.state.authorization.ForeignCode;
import io.massifdb.sqlengine.state.settings.SessionSettings;
import io.massifdb.sqlengine.state.settings.SettingDefinition;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The identity under which a session acts. SET SESSION AUTHORIZATION overrides the login user, and
/// SET ROLE overrides that. Both are settings, and so follow the transaction.
///
/// Only the server's own sessions may lack a role, when they work for a stored owner whose name no
/// role has. They are trusted with everything. Confined to the session's thread.
public final class SessionUser {

  static final String NONE = "none";

  private final String login;
  private final Login identity;
  private final long databaseId;
  private final SessionSettings settings;
  private final Supplier<CatalogSnapshot> catalog;
  private final CatalogPast past;

  /// The ids that these roles had when SET ROLE or SET SESSION AUTHORIZATION accepted them.
  private final Map<String, Long> assumed = new HashMap<>();

  // Cached, since each statement asks for the user several times.
  private String current = "";
  private @Nullable String definer;
  private boolean restricted;
  private long currentVersion = -1;

  /// Whether the session is a job's, in which nobody has asked for the code that runs.
  private boolean unasked;

  /// The checks of [#foreignCode] under [#checkedCatalog], by role.
  private final Map<String, ForeignCode> checks = new HashMap<>();

  private @Nullable CatalogSnapshot checkedCatalog;

  private @Nullable Rights rights;
  private @Nullable CatalogSnapshot rightsCatalog;
  private boolean rightsReadPast;
  private @Nullable String rightsChooser;

  public SessionUser(
      Login identity,
      long databaseId,
      SessionSettings settings,
      Supplier<CatalogSnapshot> catalog,
      CatalogPast past) {
    this.past = past;
    this.login = identity.name();
    this.identity = identity;
    this.databaseId = databaseId;
    this.settings = settings;
    this.catalog = catalog;
    settings.askForSuperuser(() -> rights().isUnrestricted());
    settings.fix(SettingDefinition.SESSION, login);
  }

  /// `session_user`.
  public String session() {
    return settings.get(SettingDefinition.SESSION);
  }

  /// `current_user`.
  public String current() {
    return definer != null ? definer : outer();
  }

  /// The current user outside of all routines.
  private String outer() {
    if (currentVersion != settings.version()) {
      currentVersion = settings.version();
      String role = settings.get(SettingDefinition.ROLE);
      current = role.equals(NONE) ? session() : role;
    }
    return current;
  }

  /// Runs a SECURITY DEFINER routine in the name of its owner.
  public <T extends @Nullable Object> T as(Owner owner, Supplier<T> work) {
    if (!unasked || foreignCode().trusts(owner)) {
      return switchedTo(owner, work);
    }
    // The other role must leave nothing in the session that changes what the job's code does.
    Runnable restoreSettings = settings.restorer();
    try {
      return restrictedAs(owner, work);
    } finally {
      restoreSettings.run();
    }
  }

  private <T extends @Nullable Object> T switchedTo(Owner owner, Supplier<T> work) {
    String before = definer;
    definer = owner.name(catalog.get());
    try {
      return work.get();
    } finally {
      definer = before;
    }
  }

  /// Makes this the session of a job, which runs no role's code with another's rights.
  public void markUnasked() {
    unasked = true;
  }

  public boolean isUnasked() {
    return unasked;
  }

  /// Returns the check of the code that would run as the current user.
  @SuppressWarnings("ReferenceEquality") // compares the snapshot by identity
  public ForeignCode foreignCode() {
    Rights user = rights();
    if (checkedCatalog != user.catalog()) {
      checkedCatalog = user.catalog();
      checks.clear();
    }
    return checks.computeIfAbsent(user.user(), _ -> new ForeignCode(user));
  }

  /// Like [#as], for routines that the session's user has not chosen to call.
  public <T extends @Nullable Object> T restrictedAs(Owner owner, Supplier<T> work) {
    boolean before = restricted;
    restricted = true;
    try {
      return switchedTo(owner, work);
    } finally {
      restricted = before;
    }
  }

  public boolean isRestricted() {
    return restricted;
  }

  private void requireNoDefiner(String setting) {
    if (definer != null) {
      throw new SqlException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "cannot set parameter \""
              + setting
              + "\" within "
              + (restricted ? "security-restricted operation" : "security-definer function"));
    }
  }

  /// Whether the current user is trusted, and so may do everything without having a role.
  public boolean isTrusted() {
    return isTrusted(current());
  }

  public boolean isTrusted(String user) {
    return identity.trusted() && user.equals(login);
  }

  @SuppressWarnings("ReferenceEquality") // compares the snapshot by identity
  public Rights rights() {
    CatalogSnapshot now = catalog.get();
    Rights known = rights;
    if (known == null
        || rightsCatalog != now
        || rightsReadPast != past.isRead()
        || !Objects.equals(rightsChooser, past.chooser())
        || !known.user().equals(current())) {
      requireRoleNotReplaced(outer(), now);
      known = Rights.of(now, current(), isTrusted()).in(databaseId);
      rightsReadPast = past.isRead();
      rightsChooser = past.chooser();
      if (rightsReadPast) {
        String reader = Objects.requireNonNullElse(rightsChooser, outer());
        known =
            known.reading(
                new PastRead(Rights.of(now, reader, isTrusted(reader)).in(databaseId), past));
      }
      rights = known;
      rightsCatalog = now;
    }
    return known;
  }

  private Rights rightsOf(String user) {
    CatalogSnapshot now = catalog.get();
    requireRoleNotReplaced(user, now);
    return Rights.of(now, user, isTrusted(user)).in(databaseId);
  }

  /// Refuses to continue if the role was replaced. Rights are looked up by name, so the session
  /// would get those of the new role.
  private void requireRoleNotReplaced(String user, CatalogSnapshot now) {
    identity.requireRoleNotReplaced(now);
    Long id = assumed.get(user);
    if (id != null && now.role(user).filter(it -> it.id() != id).isPresent()) {
      throw new SqlException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied: role \"" + user + "\" was replaced after this session assumed it");
    }
  }

  /// Refuses DDL by a session whose role was dropped: it would create objects whose owner has no
  /// role.
  public void requireRole(CatalogSnapshot changed) {
    requireRoleNotReplaced(outer(), changed);
    if (!isTrusted() && changed.role(current()).isEmpty()) {
      throw new SqlException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied: role \"" + current() + "\" no longer exists");
    }
  }

  /// SET ROLE; null for its default.
  void setRole(@Nullable String value, boolean local) {
    requireNoDefiner(SettingDefinition.ROLE);
    String role = value == null ? NONE : value;
    if (!role.equals(NONE) && !role.equals(session())) {
      Authorizer.checkSetRole(rightsOf(session()), existing(role));
      assumed.put(role, existing(role).id());
    }
    settings.set(SettingDefinition.ROLE, role, local);
    settings.fix("is_superuser", rights().isUnrestricted() ? "on" : "off");
  }

  /// The id that a role had when this session assumed it; null for the login's own, or none.
  public @Nullable Long assumedId(@Nullable String role) {
    return role == null || role.equals(login) ? null : assumed.get(role);
  }

  /// The method and the name by which the user logged in; null if the server asked for no proof.
  public @Nullable String authenticated() {
    return identity.byPassword() ? "scram-sha-256:" + login : null;
  }

  /// SET SESSION AUTHORIZATION; null for the login user.
  public void setSession(@Nullable String value, boolean local) {
    requireNoDefiner(SettingDefinition.SESSION);
    String user = value == null ? login : value;
    if (!user.equals(login)) {
      long id = existing(user).id();
      Authorizer.checkSetSessionAuthorization(rightsOf(login));
      assumed.put(user, id);
    }
    settings.set(SettingDefinition.ROLE, NONE, local);
    settings.set(SettingDefinition.SESSION, user, local);
    settings.fix("is_superuser", rights().isUnrestricted() ? "on" : "off");
  }

  private RoleDescriptor existing(String name) {
    return catalog
        .get()
        .role(name)
        .orElseThrow(() ->
            new SqlException(
                SqlState.INVALID_PARAMETER_VALUE, "role \"" + name + "\" does not exist"));
  }

  public void set(String name, @Nullable String value, boolean local) {
    if (name.equalsIgnoreCase(SettingDefinition.ROLE)) {
      setRole(value, local);
    } else {
      setSession(value, local);
    }
  }
}
