package io.massifdb.importer;

import io.massifdb.shell.system.ShellException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Option;

/// The options that let an import go on without something.
final class Omissions {
  static final String FEWER_RIGHTS = "--allow-fewer-rights";

  @Option(
      names = "--exclude-table",
      paramLabel = "NAME",
      description =
          "Leave out a table with its partitions, or a view or sequence. May be repeated, as may"
              + " the next three.")
  private List<String> tables = new ArrayList<>();

  @Option(
      names = "--exclude-schema",
      paramLabel = "NAME",
      description = "Leave out a schema with all that it holds.")
  private List<String> schemas = new ArrayList<>();

  @Option(
      names = "--exclude-extension",
      paramLabel = "NAME",
      description = "Leave out an extension.")
  private List<String> extensions = new ArrayList<>();

  @Option(
      names = "--trust-routine",
      paramLabel = "NAME",
      description = "Only warn about what the body of this routine needs and the target lacks.")
  private List<String> routines = new ArrayList<>();

  @Option(
      names = FEWER_RIGHTS,
      description = "Leave out the rights that the target cannot express. No role gains one.")
  private boolean fewerRights;

  Scope scope() throws ShellException {
    Set<Scope.Exclusion> exclusions = new HashSet<>();
    for (Scope.Kind kind : Scope.Kind.values()) {
      List<String> names =
          switch (kind) {
            case TABLE -> tables;
            case SCHEMA -> schemas;
            case EXTENSION -> extensions;
          };
      for (String name : names) {
        exclusions.add(Scope.Exclusion.parse(kind, name));
      }
    }
    return new Scope(exclusions);
  }

  /// Each as the report writes it before the parenthesis, where `public.` may be missing.
  Set<String> trustedRoutines() {
    return Set.copyOf(routines);
  }

  boolean fewerRights() {
    return fewerRights;
  }
}
