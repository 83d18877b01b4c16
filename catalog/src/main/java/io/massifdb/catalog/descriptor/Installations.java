package io.massifdb.catalog.descriptor;

import io.massifdb.catalog.grant.Privilege;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.search.Dictionary;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The extensions and the text search configurations and dictionaries of a database, and its
/// privileges on built-in objects.
///
/// @param searchObjects by their oids
/// @param coreGrants on the functions and types of no extension
public record Installations(
    List<InstalledExtension> extensions,
    List<SearchObject> searchObjects,
    BuiltInGrants coreGrants) {
  public static final Installations NONE =
      new Installations(List.of(), List.of(), BuiltInGrants.INITIAL);

  public Installations {
    extensions = List.copyOf(extensions);
    searchObjects =
        searchObjects.stream().sorted(Comparator.comparingLong(SearchObject::oid)).toList();
  }

  public @Nullable InstalledExtension find(Extension extension) {
    return extensions.stream().filter(it -> it.extension() == extension).findFirst().orElse(null);
  }

  public @Nullable SearchObject find(long oid) {
    return searchObjects.stream().filter(it -> it.oid() == oid).findFirst().orElse(null);
  }

  public Installations without(Extension extension) {
    return new Installations(
        Each.filter(extensions, it -> it.extension() != extension), searchObjects, coreGrants);
  }

  public Installations with(InstalledExtension installed) {
    return new Installations(
        Stream.concat(without(installed.extension()).extensions.stream(), Stream.of(installed))
            .toList(),
        searchObjects,
        coreGrants);
  }

  public Installations without(SearchObject defined) {
    return new Installations(
        extensions, Each.filter(searchObjects, it -> it.oid() != defined.oid()), coreGrants);
  }

  /// Changing a dictionary also updates the configurations that use it.
  public Installations with(SearchObject defined) {
    List<SearchObject> all = new ArrayList<>(without(defined).searchObjects);
    if (defined instanceof DefinedDictionary changed) {
      Dictionary dictionary = changed.dictionary();
      all.replaceAll(each ->
          each instanceof DefinedConfiguration it
              ? new DefinedConfiguration(it.header(), it.configuration().with(dictionary).mapping())
              : each);
    }
    all.add(defined);
    return new Installations(extensions, all, coreGrants);
  }

  public Installations withOwners(UnaryOperator<Owner> change) {
    return new Installations(
        extensions,
        Each.map(searchObjects, it -> it.withOwner(change.apply(it.owner()))),
        coreGrants);
  }

  /// The privileges on a function of the library.
  public List<Privilege> privileges(Function function) {
    return grantsOf(Extension.of(function)).of(function);
  }

  /// The privileges on a built-in type that is no array.
  public List<Privilege> privileges(SqlType type) {
    return grantsOf(Extension.of(type)).of(type);
  }

  public Installations withPrivileges(Function function, List<Privilege> held) {
    return withGrantsOf(Extension.of(function), it -> it.with(function, held));
  }

  public Installations withPrivileges(SqlType type, List<Privilege> held) {
    return withGrantsOf(Extension.of(type), it -> it.with(type, held));
  }

  /// An installed extension keeps the privileges on its objects, so that they end with it.
  private BuiltInGrants grantsOf(@Nullable Extension owner) {
    InstalledExtension installed = owner == null ? null : find(owner);
    return installed == null ? coreGrants : installed.grants();
  }

  private Installations withGrantsOf(
      @Nullable Extension owner, UnaryOperator<BuiltInGrants> change) {
    return owner == null || find(owner) == null
        ? new Installations(extensions, searchObjects, change.apply(coreGrants))
        : new Installations(
            Each.map(
                extensions,
                it -> it.extension() == owner ? it.withGrants(change.apply(it.grants())) : it),
            searchObjects,
            coreGrants);
  }

  /// Whether any built-in function or type has other privileges than its initial ones.
  public boolean hasChangedPrivileges() {
    return allGrants().anyMatch(it -> !it.changed().isEmpty());
  }

  /// The privileges on all objects that have other than their initial ones.
  public List<Privilege> grants() {
    return allGrants().flatMap(it -> it.changed().values().stream()).flatMap(List::stream).toList();
  }

  private Stream<BuiltInGrants> allGrants() {
    return Stream.concat(
        Stream.of(coreGrants), extensions.stream().map(InstalledExtension::grants));
  }

  public Installations withGrants(UnaryOperator<List<Privilege>> change) {
    return new Installations(
        Each.map(extensions, it -> it.withGrants(it.grants().withEach(change))),
        searchObjects,
        coreGrants.withEach(change));
  }

  /// Changes the owners of the extensions that have one of their own.
  public Installations withOwnerIds(LongUnaryOperator change) {
    return new Installations(
        Each.map(
            extensions,
            it -> it.ownerId() == 0 ? it : it.withOwner(change.applyAsLong(it.ownerId()))),
        searchObjects,
        coreGrants);
  }
}
