package io.massifdb.catalog.extension;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.extension.Extension;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The extensions and the text search configurations of a database.
public record Installations(
    List<InstalledExtension> extensions, List<DefinedConfiguration> configurations) {
  public static final Installations NONE = new Installations(List.of(), List.of());

  public Installations {
    extensions = List.copyOf(extensions);
    configurations = List.copyOf(configurations);
  }

  public @Nullable InstalledExtension find(Extension extension) {
    return extensions.stream().filter(it -> it.extension() == extension).findFirst().orElse(null);
  }

  public Installations without(Extension extension) {
    return new Installations(
        extensions.stream().filter(it -> it.extension() != extension).toList(), configurations);
  }

  public Installations with(InstalledExtension installed) {
    return new Installations(
        Stream.concat(without(installed.extension()).extensions.stream(), Stream.of(installed))
            .toList(),
        configurations);
  }

  public Installations without(DefinedConfiguration defined) {
    return new Installations(
        extensions, configurations.stream().filter(it -> it.oid() != defined.oid()).toList());
  }

  public Installations with(DefinedConfiguration defined) {
    return new Installations(
        extensions,
        Stream.concat(without(defined).configurations.stream(), Stream.of(defined)).toList());
  }

  public Installations withOwners(UnaryOperator<String> change) {
    return new Installations(
        extensions, Each.map(configurations, it -> it.withOwner(change.apply(it.owner()))));
  }
}
