package io.massifdb.catalog.descriptor;

import java.util.ArrayList;
import java.util.List;

/// What was declared of a type and is not copied into the tables that use the type, as its
/// definition is.
///
/// @param unvalidatedChecks the names of a domain's own checks that are NOT VALID
/// @param codePointCollation of a domain or of a range type's subtype, as in [ColumnDescriptor]
public record TypeDeclaration(List<String> unvalidatedChecks, String codePointCollation) {
  public static final TypeDeclaration NONE = new TypeDeclaration(List.of(), "");

  public TypeDeclaration {
    unvalidatedChecks = List.copyOf(unvalidatedChecks);
  }

  public boolean isValidated(String check) {
    return !unvalidatedChecks.contains(check);
  }

  public TypeDeclaration withValidated(String check, boolean validated) {
    List<String> names = new ArrayList<>(unvalidatedChecks);
    names.remove(check);
    if (!validated) {
      names.add(check);
    }
    return new TypeDeclaration(names, codePointCollation);
  }

  public TypeDeclaration withCheckRenamed(String from, String to) {
    return withValidated(from, true).withValidated(to, isValidated(from));
  }
}
