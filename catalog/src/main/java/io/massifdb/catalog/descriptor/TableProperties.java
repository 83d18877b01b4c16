package io.massifdb.catalog.descriptor;

import io.massifdb.catalog.grant.Privilege;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The properties of a table or view other than columns and constraints.
///
/// @param populated false for a materialised view that was never filled
/// @param checkOption restricts the rows written through a view
/// @param replication the replica identity, and the publications that list the table
/// @param zone the placement of the rows
/// @param ttl null unless the rows expire
/// @param collationVersion the version of ICU that computed the index expressions, generated
///   columns and checks which name a collation; see [#FIRST_ICU]
public record TableProperties(
    OnCommit onCommit,
    boolean populated,
    ObjectComments comments,
    List<Privilege> privileges,
    CheckOption checkOption,
    RowSecurity security,
    TableTriggers triggers,
    TableReplication replication,
    ZoneConfiguration zone,
    Partitioning partitioning,
    Inheritance inheritance,
    Declarations declarations,
    RowRewrites rewrites,
    Tenancy tenancy,
    @Nullable RowTtl ttl,
    String collationVersion) {
  /// The ICU of all releases up to format 13, which recorded no version. It is never stored, and
  /// stands also in a table that names no collation.
  public static final String FIRST_ICU = "76.1";

  public static final TableProperties NONE =
      new TableProperties(
          OnCommit.KEEP,
          true,
          ObjectComments.NONE,
          List.of(),
          CheckOption.NONE,
          RowSecurity.NONE,
          TableTriggers.NONE,
          TableReplication.NONE,
          ZoneConfiguration.INHERITED,
          Partitioning.NONE,
          Inheritance.NONE,
          Declarations.NONE,
          RowRewrites.NONE,
          Tenancy.NONE,
          null,
          FIRST_ICU);

  public TableProperties {

    privileges = List.copyOf(privileges);
  }

  public enum OnCommit {
    KEEP,
    DELETE_ROWS,
    DROP
  }

  public enum CheckOption {
    NONE,
    /// New rows must be rows of this view.
    LOCAL,
    /// New rows must also be rows of the underlying views.
    CASCADED
  }

  public TableProperties withCheckOption(CheckOption newCheckOption) {
    return edit(copy -> copy.checkOption = newCheckOption);
  }

  public TableProperties withComments(ObjectComments newComments) {
    return edit(copy -> copy.comments = newComments);
  }

  TableProperties withDeclarations(Declarations newDeclarations) {
    return edit(copy -> copy.declarations = newDeclarations);
  }

  TableProperties withRewrites(RowRewrites newRewrites) {
    return edit(copy -> copy.rewrites = newRewrites);
  }

  public TableProperties withTenancy(Tenancy newTenancy) {
    return edit(copy -> copy.tenancy = newTenancy);
  }

  TableProperties withTtl(@Nullable RowTtl newTtl) {
    return edit(copy -> copy.ttl = newTtl);
  }

  public TableProperties withCollationVersion(String newVersion) {
    return edit(copy -> copy.collationVersion = newVersion);
  }

  /// The options of a view as `pg_class.reloptions` shows them. Up to format 12, a view has only
  /// their effects.
  public OptionList viewOptions() {
    if (!declarations.parameters().isEmpty()) {
      return declarations.parameters();
    }
    Map<String, String> options = new LinkedHashMap<>();
    security.options().stream()
        .sorted()
        .forEach(it -> options.put(it.name().toLowerCase(Locale.ROOT), "true"));
    if (checkOption != CheckOption.NONE) {
      options.put("check_option", checkOption.name().toLowerCase(Locale.ROOT));
    }
    return OptionList.NONE.with(options);
  }

  /// Remembers how a view's options were written, unless their effects tell that.
  public TableProperties withViewOptions(OptionList written) {
    TableProperties plain = withDeclarations(declarations.withParameters(OptionList.NONE));
    return plain.viewOptions().equals(written)
        ? plain
        : withDeclarations(declarations.withParameters(written));
  }

  public TableProperties withSecurity(RowSecurity newSecurity) {
    return edit(copy -> copy.security = newSecurity);
  }

  public TableProperties withOnCommit(OnCommit newOnCommit) {
    return edit(copy -> copy.onCommit = newOnCommit);
  }

  TableProperties withTriggers(TableTriggers newTriggers) {
    return edit(copy -> copy.triggers = newTriggers);
  }

  public TableProperties withPopulated(boolean newPopulated) {
    return edit(copy -> copy.populated = newPopulated);
  }

  public TableProperties withPrivileges(List<Privilege> newPrivileges) {
    return edit(copy -> copy.privileges = newPrivileges);
  }

  public TableProperties withPartitioning(Partitioning newPartitioning) {
    return edit(copy -> copy.partitioning = newPartitioning);
  }

  TableProperties withInheritance(Inheritance newInheritance) {
    return edit(copy -> copy.inheritance = newInheritance);
  }

  public TableProperties withZone(ZoneConfiguration newZone) {
    return edit(copy -> copy.zone = newZone);
  }

  public TableProperties withReplication(TableReplication newReplication) {
    return edit(copy -> copy.replication = newReplication);
  }

  private TableProperties edit(Consumer<Builder> change) {
    Builder copy = new Builder();
    change.accept(copy);
    return copy.build();
  }

  private final class Builder {
    OnCommit onCommit = onCommit();
    boolean populated = populated();
    ObjectComments comments = comments();
    List<Privilege> privileges = privileges();
    CheckOption checkOption = checkOption();
    RowSecurity security = security();
    TableTriggers triggers = triggers();
    TableReplication replication = replication();
    ZoneConfiguration zone = zone();
    Partitioning partitioning = partitioning();
    Inheritance inheritance = inheritance();
    Declarations declarations = declarations();
    RowRewrites rewrites = rewrites();
    Tenancy tenancy = tenancy();
    @Nullable RowTtl ttl = ttl();
    String collationVersion = collationVersion();

    TableProperties build() {
      return new TableProperties(
          onCommit,
          populated,
          comments,
          privileges,
          checkOption,
          security,
          triggers,
          replication,
          zone,
          partitioning,
          inheritance,
          declarations,
          rewrites,
          tenancy,
          ttl,
          collationVersion);
    }
  }
}
