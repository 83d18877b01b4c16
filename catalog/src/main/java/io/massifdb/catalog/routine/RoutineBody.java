package io.massifdb.catalog.routine;

import io.massifdb.catalog.dependency.StoredText;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The body of a routine.
///
/// @param source for a standard body, its statements without BEGIN ATOMIC and END, in the stored
///   form of a view's query. Format 6 has that form only for a single query or expression
/// @param searchPath the path for binding a standard body that is kept as written
/// @param references the ids of the objects that such a body names
/// @param aggregate null unless the routine is an aggregate
public record RoutineBody(
    String language,
    String source,
    Form form,
    List<String> searchPath,
    List<Long> references,
    @Nullable AggregateParts aggregate) {
  public static final String SQL = "sql";

  /// The languages in which users write routines.
  public static final Set<String> LANGUAGES = Set.of(SQL, "plpgsql");

  /// How the body was given. The last two are the standard's.
  public enum Form {
    STRING,
    RETURN,
    ATOMIC
  }

  public RoutineBody {
    searchPath = List.copyOf(searchPath);
    references = List.copyOf(references);
  }

  public static RoutineBody of(String language, String source) {
    return new RoutineBody(language, source, Form.STRING, List.of(), List.of(), null);
  }

  public static RoutineBody of(AggregateParts parts) {
    return new RoutineBody("internal", "aggregate_dummy", Form.STRING, List.of(), List.of(), parts);
  }

  public boolean isStandard() {
    return form != Form.STRING;
  }

  /// Whether the source refers to objects by their ids.
  public boolean isResolved() {
    return StoredText.isResolved(source);
  }

  /// Whether it is a standard body that needs its own search path.
  public boolean keepsSearchPath() {
    return isStandard() && !isResolved();
  }

  /// @param stored the source in the stored form
  public RoutineBody resolved(String stored) {
    return new RoutineBody(language, stored, form, List.of(), List.of(), null);
  }

  public RoutineBody withReferences(List<Long> ids) {
    return new RoutineBody(language, source, form, searchPath, ids, aggregate);
  }

  public RoutineBody withAggregate(AggregateParts parts) {
    return new RoutineBody(language, source, form, searchPath, references, parts);
  }
}
