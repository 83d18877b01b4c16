package io.massifdb.catalog.descriptor;

import io.massifdb.catalog.grant.Privilege;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.search.Dictionary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The extensions and the text search configurations and dictionaries of a database.
///
/// @param searchObjects by their oids
public record Installations(List<InstalledExtension> extensions, List<SearchObject> searchObjects) {
  public static final Installations NONE = new Installations(List.of(), List.of());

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
        Each.filter(extensions, it -> it.extension() != extension), searchObjects);
  }

  public Installations with(InstalledExtension installed) {
    return new Installations(
        Stream.concat(without(installed.extension()).extensions.stream(), Stream.of(installed))
            .toList(),
        searchObjects);
  }

  public Installations without(SearchObject defined) {
    return new Installations(
        extensions, Each.filter(searchObjects, it -> it.oid() != defined.oid()));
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
    return new Installations(extensions, all);
  }

  public Installations withOwners(UnaryOperator<Owner> change) {
    return new Installations(
        extensions, Each.map(searchObjects, it -> it.withOwner(change.apply(it.owner()))));
  }

  /// The privileges on a function of the library. Everybody may call those of no installed
  /// extension.
  public List<Privilege> privileges(Function function) {
    Extension owner = Extension.of(function);
    InstalledExtension installed = owner == null ? null : find(owner);
    return installed == null ? RoutineDescriptor.OF_EVERYBODY : installed.privileges(function);
  }

  /// The privileges on all functions that have other than the usual ones.
  public List<Privilege> grants() {
    return extensions.stream()
        .flatMap(it -> it.grants().values().stream())
        .flatMap(List::stream)
        .toList();
  }

  public Installations withGrants(UnaryOperator<List<Privilege>> change) {
    return new Installations(Each.map(extensions, it -> it.withGrants(change)), searchObjects);
  }

  /// Changes the owners of the extensions that have one of their own.
  public Installations withOwnerIds(LongUnaryOperator change) {
    return new Installations(
        Each.map(
            extensions,
            it -> it.ownerId() == 0 ? it : it.withOwner(change.applyAsLong(it.ownerId()))),
        searchObjects);
  }
}
