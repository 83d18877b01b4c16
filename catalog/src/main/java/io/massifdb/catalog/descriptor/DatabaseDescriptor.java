package io.massifdb.catalog.descriptor;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.grant.DefaultPrivileges;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.expression.collation.DatabaseLocale;
import io.massifdb.expression.datatype.UserCasts;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/// A database of the cluster.
///
/// @param settings the defaults of its sessions
/// @param casts user-defined casts
/// @param publications sorted by id
/// @param zone the placement of its tables
/// @param comments on it, and on its casts, collations, publications and event triggers
/// @param eventTriggers sorted by name, which is the order in which they fire
public record DatabaseDescriptor(
    long id,
    String name,
    Owner owner,
    List<Privilege> privileges,
    long version,
    List<DefaultSetting> settings,
    List<DefaultPrivileges> defaultPrivileges,
    UserCasts casts,
    DatabaseLimits limits,
    List<Publication> publications,
    Installations installations,
    ZoneConfiguration zone,
    LanguagePrivileges languages,
    ObjectComments comments,
    DatabaseLocale locale,
    List<EventTrigger> eventTriggers)
    implements Descriptor, Commented {
  private static final UserCasts NO_CASTS = new UserCasts(List.of());

  public DatabaseDescriptor {
    requireNonNull(name);
    requireNonNull(owner);
    privileges = List.copyOf(privileges);
    settings = List.copyOf(settings);
    defaultPrivileges = List.copyOf(defaultPrivileges);
    publications = List.copyOf(publications);
    eventTriggers =
        eventTriggers.stream().sorted(Comparator.comparing(EventTrigger::name)).toList();
  }

  /// A database on which nothing was granted: everybody may connect and make temporary tables.
  public DatabaseDescriptor(long id, String name, Owner owner, long version) {
    this(
        id,
        name,
        owner,
        Privilege.OF_DATABASES,
        version,
        List.of(),
        List.of(),
        NO_CASTS,
        DatabaseLimits.NONE,
        List.of(),
        Installations.NONE,
        ZoneConfiguration.INHERITED,
        LanguagePrivileges.INITIAL,
        ObjectComments.NONE,
        DatabaseLocale.CODE_POINTS,
        List.of());
  }

  /// Only for a database that has no objects yet.
  public DatabaseDescriptor withLocale(DatabaseLocale chosen) {
    return edit(copy -> copy.locale = chosen);
  }

  public DatabaseDescriptor withOwner(Owner newOwner) {
    return next(copy -> copy.owner = newOwner);
  }

  public DatabaseDescriptor withName(String newName) {
    return next(copy -> copy.name = newName);
  }

  public DatabaseDescriptor withPrivileges(List<Privilege> newPrivileges) {
    return next(copy -> copy.privileges = newPrivileges);
  }

  public DatabaseDescriptor withSettings(List<DefaultSetting> newSettings) {
    return next(copy -> copy.settings = newSettings);
  }

  public DatabaseDescriptor withDefaultPrivileges(List<DefaultPrivileges> newDefaults) {
    return next(copy -> copy.defaultPrivileges = newDefaults);
  }

  public DatabaseDescriptor withCasts(UserCasts newCasts) {
    return next(copy -> copy.casts = newCasts);
  }

  public DatabaseDescriptor withLimits(DatabaseLimits newLimits) {
    return next(copy -> copy.limits = newLimits);
  }

  public DatabaseDescriptor withZone(ZoneConfiguration newZone) {
    return next(copy -> copy.zone = newZone);
  }

  public DatabaseDescriptor withLanguages(LanguagePrivileges newLanguages) {
    return next(copy -> copy.languages = newLanguages);
  }

  public DatabaseDescriptor withInstallations(Installations newInstallations) {
    return next(copy -> copy.installations = newInstallations);
  }

  public DatabaseDescriptor withPublications(List<Publication> newPublications) {
    return next(copy -> copy.publications = newPublications);
  }

  public DatabaseDescriptor withEventTriggers(List<EventTrigger> newTriggers) {
    return next(copy -> copy.eventTriggers = newTriggers);
  }

  @Override
  public DatabaseDescriptor withVersion(long newVersion) {
    return edit(copy -> copy.version = newVersion);
  }

  @Override
  public DatabaseDescriptor withComments(ObjectComments changed) {
    return edit(copy -> copy.comments = changed);
  }

  /// Returns the next version, with the change.
  private DatabaseDescriptor next(Consumer<Builder> change) {
    return edit(change.andThen(copy -> copy.version = version + 1));
  }

  private DatabaseDescriptor edit(Consumer<Builder> change) {
    Builder copy = new Builder();
    change.accept(copy);
    return copy.build();
  }

  private final class Builder {
    String name = name();
    Owner owner = owner();
    List<Privilege> privileges = privileges();
    long version = version();
    List<DefaultSetting> settings = settings();
    List<DefaultPrivileges> defaultPrivileges = defaultPrivileges();
    UserCasts casts = casts();
    DatabaseLimits limits = limits();
    List<Publication> publications = publications();
    Installations installations = installations();
    ZoneConfiguration zone = zone();
    LanguagePrivileges languages = languages();
    ObjectComments comments = comments();
    DatabaseLocale locale = locale();
    List<EventTrigger> eventTriggers = eventTriggers();

    DatabaseDescriptor build() {
      return new DatabaseDescriptor(
          id,
          name,
          owner,
          privileges,
          version,
          settings,
          defaultPrivileges,
          casts,
          limits,
          publications,
          installations,
          zone,
          languages,
          comments,
          locale,
          eventTriggers);
    }
  }
}
