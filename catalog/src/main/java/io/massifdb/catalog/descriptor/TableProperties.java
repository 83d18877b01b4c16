package io.massifdb.catalog.descriptor;

import io.massifdb.catalog.grant.Privilege;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The properties of a table or view other than columns and constraints.
///
/// @param populated false for a materialised view that was never filled
/// @param checkOption restricts the rows written through a view
/// @param replication the replica identity, and the publications that list the table
/// @param zone the placement of the rows
public record TableProperties(
    OnCommit onCommit,
    boolean populated,
    List<Comment> comments,
    List<Privilege> privileges,
    CheckOption checkOption,
    RowSecurity security,
    TableTriggers triggers,
    TableReplication replication,
    ZoneConfiguration zone,
    Partitioning partitioning) {
  public static final TableProperties NONE =
      new TableProperties(
          OnCommit.KEEP,
          true,
          List.of(),
          List.of(),
          CheckOption.NONE,
          RowSecurity.NONE,
          TableTriggers.NONE,
          TableReplication.NONE,
          ZoneConfiguration.INHERITED,
          Partitioning.NONE);

  public TableProperties {
    comments = List.copyOf(comments);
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

  /// @param on `table`, `column`, `index` or `constraint`
  /// @param name of the column, index or constraint; empty for the table
  public record Comment(String on, String name, String text) {}

  public Optional<String> comment(String on, String name) {
    return comments.stream()
        .filter(it -> it.on().equals(on) && it.name().equals(name))
        .map(Comment::text)
        .findFirst();
  }

  /// @param text null removes the comment
  public TableProperties withComment(String on, String name, @Nullable String text) {
    List<Comment> changed = new ArrayList<>(comments);
    changed.removeIf(it -> it.on().equals(on) && it.name().equals(name));
    if (text != null) {
      changed.add(new Comment(on, name, text));
    }
    return edit(copy -> copy.comments = changed);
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
    List<Comment> comments = comments();
    List<Privilege> privileges = privileges();
    CheckOption checkOption = checkOption();
    RowSecurity security = security();
    TableTriggers triggers = triggers();
    TableReplication replication = replication();
    ZoneConfiguration zone = zone();
    Partitioning partitioning = partitioning();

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
          partitioning);
    }
  }
}
