package io.massifdb.ddl.definition;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.catalog.partition.PartitionScheme;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/// The part of [EarlierBehaviour] about the letters and the order of strings.
final class EarlierTextRules {
  private static final Set<String> OF_LETTERS =
      Set.copyOf(
          Texts.words(
              """
              lower upper initcap casefold substring ~ !~ ~* !~* ~~* !~~* similar_to regexp_count
              regexp_instr regexp_like regexp_match regexp_replace regexp_split_to_array
              regexp_substr
              """));

  private static final Pattern ASCII_CLAUSE =
      Pattern.compile("(?i)collate\\s+\\S*(?:\"C\"|\"POSIX\"|ucs_basic)");

  private final CatalogSnapshot catalog;
  private final List<String> found = new ArrayList<>();

  private EarlierTextRules(CatalogSnapshot catalog) {
    this.catalog = catalog;
  }

  static List<String> of(Collection<Relation> relations, CatalogSnapshot catalog) {
    EarlierTextRules search = new EarlierTextRules(catalog);
    List<Relation> withNames = new ArrayList<>();
    for (Relation relation : relations) {
      if (relation instanceof TypeDescriptor type && type.isDomain()) {
        search.checks(type);
      } else if (relation instanceof TableDescriptor table) {
        search.partitions(table);
        if (Each.any(table.columns(), it -> it.type().kind() == TypeKind.NAME)) {
          withNames.add(table);
        }
      }
    }
    search.results(
        StoredResults.of(Set.of("unaccent"), relations, catalog),
        "results of unaccent, which now also replaces signs such as º and ª");
    search.results(
        StoredResults.of(OF_LETTERS, withNames, catalog),
        "results for values of type name, in which only ASCII has letters now");
    return search.found;
  }

  private void results(List<StoredResults.Use> uses, String what) {
    uses.forEach(it -> found.add("%s may hold %s; %s".formatted(it.object(), what, it.repair())));
  }

  /// A check is stored compiled, and so keeps the collation that VALUE had.
  private void checks(TypeDescriptor type) {
    DomainType domain = Objects.requireNonNull(type.type().domain());
    SqlType value = CatalogTypes.valueType(type, catalog);
    boolean differs = !Objects.equals(value.statedCollation(), domain.base().collation());
    DomainType base =
        catalog.relation(type.baseDomainId()).orElse(null) instanceof TypeDescriptor below
            ? below.type().domain()
            : null;
    for (DomainType.Check check : base == null ? domain.checks() : domain.checksBeyond(base)) {
      if (differs || ASCII_CLAUSE.matcher(check.sql()).find()) {
        found.add(
            ("constraint %s of %s has another collation than it would get from a dump; drop it and"
                    + " add it again")
                .formatted(check.name(), VersionMisfits.describe(type, catalog)));
      }
    }
  }

  private void partitions(TableDescriptor table) {
    if (table.isPartitioned()
        && PartitionScheme.of(table).strategy() == Partitioning.Strategy.RANGE
        && Each.any(
            table.partitioning().keyColumnIds(),
            id -> table.column(id).type().kind() == TypeKind.HSTORE)) {
      found.add(
          VersionMisfits.describe(table, catalog)
              + " has ranges of hstore as partitions, whose order has changed; copy its rows into"
              + " a new table");
    }
  }
}
