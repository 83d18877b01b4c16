package io.massifdb.catalog;

import io.massifdb.catalog.descriptor.TableDescriptor;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// The catalog lookups made for a plan, with their results. The plan stays valid while a later
/// catalog gives the same results. So it survives changes to unrelated relations, but not a new
/// table that shadows one of its own on the search path.
///
/// Filled by [CatalogSnapshot#trackingDependencies] on one thread; read-only afterwards.
public final class CatalogDependencies {
  private final Map<Question, Optional<?>> answers = new LinkedHashMap<>();
  private boolean everything;

  /// A lookup of one object. Whole descriptors are compared, so version numbers need not be
  /// trusted.
  public sealed interface Question {
    Optional<?> ask(CatalogSnapshot catalog);

    record RelationNamed(long databaseId, String schema, String name) implements Question {
      @Override
      public Optional<?> ask(CatalogSnapshot catalog) {
        return catalog.relation(databaseId, schema, name);
      }
    }

    record RoutinesNamed(long databaseId, String schema, String name) implements Question {
      @Override
      public Optional<?> ask(CatalogSnapshot catalog) {
        return Optional.of(catalog.routines(databaseId, schema, name));
      }
    }

    record RelationOf(long id) implements Question {
      @Override
      public Optional<?> ask(CatalogSnapshot catalog) {
        return catalog.relation(id);
      }
    }

    record RoughSize() implements Question {
      @Override
      public Optional<?> ask(CatalogSnapshot catalog) {
        return Optional.of(catalog.roughSize());
      }
    }

    record VersionOfPostgres() implements Question {
      @Override
      public Optional<?> ask(CatalogSnapshot catalog) {
        return Optional.of(catalog.postgresVersion());
      }
    }

    record SchemaNamed(long databaseId, String name) implements Question {
      @Override
      public Optional<?> ask(CatalogSnapshot catalog) {
        return catalog.schema(databaseId, name);
      }
    }

    record SchemaOf(long id) implements Question {
      @Override
      public Optional<?> ask(CatalogSnapshot catalog) {
        return catalog.schema(id);
      }
    }

    record DatabaseNamed(String name) implements Question {
      @Override
      public Optional<?> ask(CatalogSnapshot catalog) {
        return catalog.database(name);
      }
    }

    record DatabaseOf(long id) implements Question {
      @Override
      public Optional<?> ask(CatalogSnapshot catalog) {
        return catalog.database(id);
      }
    }
  }

  public <T> Optional<T> note(Question question, Optional<T> answer) {
    answers.put(question, answer);
    return answer;
  }

  /// Records an enumeration, after which any change invalidates the plan.
  public void dependOnWholeCatalog() {
    everything = true;
  }

  /// The tables among the answers.
  public Set<Long> tables() {
    Set<Long> tables = new TreeSet<>();
    for (Optional<?> answer : answers.values()) {
      if (answer.isPresent() && answer.get() instanceof TableDescriptor table && !table.isView()) {
        tables.add(table.id());
      }
    }
    return tables;
  }

  /// Whether a catalog of another version gives the same answers.
  public boolean areValidIn(CatalogSnapshot later) {
    if (everything) {
      return false;
    }
    for (Map.Entry<Question, Optional<?>> entry : answers.entrySet()) {
      if (!entry.getKey().ask(later).equals(entry.getValue())) {
        return false;
      }
    }
    return true;
  }
}
