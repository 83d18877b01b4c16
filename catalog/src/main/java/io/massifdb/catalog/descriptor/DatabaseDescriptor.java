package io.massifdb.catalog.descriptor;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.grant.DefaultPrivileges;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.expression.datatype.UserCasts;
import java.util.List;
import java.util.function.Consumer;

/// A database of the cluster.
///
/// @param settings what its sessions begin with
/// @param defaultPrivileges what is granted on new objects in it
/// @param casts conversions that users defined in it
/// @param publications in the order of their ids
/// @param zone where its tables should lie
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
    LanguagePrivileges languages)
    implements Descriptor {
  private static final UserCasts NO_CASTS = new UserCasts(List.of());

  public DatabaseDescriptor {
    requireNonNull(name);
    requireNonNull(owner);
    privileges = List.copyOf(privileges);
    settings = List.copyOf(settings);
    defaultPrivileges = List.copyOf(defaultPrivileges);
    publications = List.copyOf(publications);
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
        LanguagePrivileges.INITIAL);
  }

  public DatabaseDescriptor withOwner(Owner newOwner) {
    return edit(copy -> {
      copy.owner = newOwner;
      copy.version = version + 1;
    });
  }

  public DatabaseDescriptor withName(String newName) {
    return edit(copy -> {
      copy.name = newName;
      copy.version = version + 1;
    });
  }

  public DatabaseDescriptor withPrivileges(List<Privilege> newPrivileges) {
    return edit(copy -> {
      copy.privileges = newPrivileges;
      copy.version = version + 1;
    });
  }

  public DatabaseDescriptor withSettings(List<DefaultSetting> newSettings) {
    return edit(copy -> {
      copy.version = version + 1;
      copy.settings = newSettings;
    });
  }

  public DatabaseDescriptor withDefaultPrivileges(List<DefaultPrivileges> newDefaults) {
    return edit(copy -> {
      copy.version = version + 1;
      copy.defaultPrivileges = newDefaults;
    });
  }

  public DatabaseDescriptor withCasts(UserCasts newCasts) {
    return edit(copy -> {
      copy.version = version + 1;
      copy.casts = newCasts;
    });
  }

  public DatabaseDescriptor withLimits(DatabaseLimits newLimits) {
    return edit(copy -> {
      copy.version = version + 1;
      copy.limits = newLimits;
    });
  }

  public DatabaseDescriptor withZone(ZoneConfiguration newZone) {
    return edit(copy -> {
      copy.version = version + 1;
      copy.zone = newZone;
    });
  }

  public DatabaseDescriptor withLanguages(LanguagePrivileges newLanguages) {
    return edit(copy -> {
      copy.version = version + 1;
      copy.languages = newLanguages;
    });
  }

  public DatabaseDescriptor withInstallations(Installations newInstallations) {
    return edit(copy -> {
      copy.version = version + 1;
      copy.installations = newInstallations;
    });
  }

  public DatabaseDescriptor withPublications(List<Publication> newPublications) {
    return edit(copy -> {
      copy.version = version + 1;
      copy.publications = newPublications;
    });
  }

  @Override
  public DatabaseDescriptor withVersion(long newVersion) {
    return edit(copy -> copy.version = newVersion);
  }

  private DatabaseDescriptor edit(Consumer<Builder> change) {
    Builder copy = new Builder(this);
    change.accept(copy);
    return copy.build();
  }

  private static final class Builder {
    long id;
    String name;
    Owner owner;
    List<Privilege> privileges;
    long version;
    List<DefaultSetting> settings;
    List<DefaultPrivileges> defaultPrivileges;
    UserCasts casts;
    DatabaseLimits limits;
    List<Publication> publications;
    Installations installations;
    ZoneConfiguration zone;
    LanguagePrivileges languages;

    Builder(DatabaseDescriptor from) {
      id = from.id;
      name = from.name;
      owner = from.owner;
      privileges = from.privileges;
      version = from.version;
      settings = from.settings;
      defaultPrivileges = from.defaultPrivileges;
      casts = from.casts;
      limits = from.limits;
      publications = from.publications;
      installations = from.installations;
      zone = from.zone;
      languages = from.languages;
    }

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
          languages);
    }
  }
}
