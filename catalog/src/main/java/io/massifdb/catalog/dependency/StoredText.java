package io.massifdb.catalog.dependency;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/// The id references in the SQL text of a stored definition. A reference is a NUL character, a
/// letter and ids. No client can send that character, and no name or literal holds it, so the
/// references of a text are found without parsing it.
public final class StoredText {
  public static final char MARK = '\0';

  /// The row of the table that an expression belongs to.
  public static final String OWN_ROW = alias(0);

  /// The same row within a sub-query, where [#OWN_ROW] would mean a table of that query.
  public static final String OUTER_ROW = MARK + "a00";

  /// The hidden key of a table without a primary key. Only the server's own statements name it.
  public static final String ROW_NUMBER = MARK + "n";

  /// Ends every text of the stored form, and means nothing to the parser.
  private static final String RESOLVED = MARK + "v";

  private static final char RELATION = 'r';
  private static final char OID = 's';
  private static final char COLUMN = 'c';
  private static final char CONSTRAINT = 'k';

  /// An object or column that a text depends on.
  ///
  /// @param objectId a relation or a type; 0 for the expression's own table
  /// @param columnId 0 for the whole object
  public record Reference(long objectId, int columnId) {}

  private StoredText() {}

  /// Appends the marker of the stored form.
  public static String resolved(String text) {
    return text + RESOLVED;
  }

  /// Removes the marker, so that the text can be embedded in another.
  public static String withoutMark(String text) {
    return text.replace(RESOLVED, "");
  }

  /// False for a text as its author wrote it.
  public static boolean isResolved(String text) {
    return text.endsWith(RESOLVED);
  }

  /// The name of a relation or a type.
  public static String relation(long id) {
    return "" + MARK + RELATION + id;
  }

  /// A string constant with the oid of a relation or a type.
  public static String oid(long id) {
    return "" + MARK + OID + id;
  }

  /// The name of a column of the table that the expression belongs to.
  public static String column(int columnId) {
    return "" + MARK + COLUMN + columnId;
  }

  /// The name of a column of a relation in FROM.
  public static String column(long tableId, int columnId) {
    return "" + MARK + COLUMN + tableId + "_" + columnId;
  }

  /// The name of a constraint that has an index with this oid.
  public static String constraint(long oid) {
    return "" + MARK + CONSTRAINT + oid;
  }

  /// The oid of the constraint that a name refers to; else 0.
  public static long constraintOid(String name) {
    return is(name, CONSTRAINT) ? Long.parseLong(name.substring(2)) : 0;
  }

  /// The name of a relation in FROM to which its author gave no alias.
  public static String alias(int number) {
    return MARK + "a" + number;
  }

  public static boolean isReference(String name) {
    return !name.isEmpty() && name.charAt(0) == MARK;
  }

  public static boolean isOwnColumn(String name) {
    return is(name, COLUMN) && name.indexOf('_') < 0;
  }

  public static boolean isRelation(String reference) {
    return is(reference, RELATION);
  }

  public static boolean isOid(String reference) {
    return is(reference, OID);
  }

  private static boolean is(String name, char kind) {
    return name.length() > 2 && isReference(name) && name.charAt(1) == kind;
  }

  /// The id of the relation or type that a name or an oid constant refers to; else 0.
  public static long objectId(String name) {
    return is(name, RELATION) || is(name, OID) ? Long.parseLong(name.substring(2)) : 0;
  }

  /// The id of the column that a name refers to; else 0.
  public static int columnId(String name) {
    return is(name, COLUMN)
        ? Integer.parseInt(name.substring(Math.max(2, name.indexOf('_') + 1)))
        : 0;
  }

  public static int end(String text, int start) {
    int end = Math.min(start + 2, text.length());
    while (end < text.length() && "0123456789_".indexOf(text.charAt(end)) >= 0) {
      end++;
    }
    return end;
  }

  /// In the order of the text, with repetitions.
  public static List<Reference> references(String text) {
    List<Reference> found = new ArrayList<>();
    for (int at = text.indexOf(MARK); at >= 0; at = text.indexOf(MARK, at + 1)) {
      String name = text.substring(at, end(text, at));
      int split = name.indexOf('_');
      long object = split < 0 ? objectId(name) : Long.parseLong(name.substring(2, split));
      if (object != 0 || columnId(name) != 0) {
        found.add(new Reference(object, columnId(name)));
      }
    }
    return found;
  }

  /// The columns that an expression reads of its own table.
  public static List<Integer> ownColumns(String text) {
    return references(text).stream()
        .filter(it -> it.objectId() == 0)
        .map(Reference::columnId)
        .distinct()
        .sorted()
        .toList();
  }

  /// Rewrites references to a sequence whose id has changed.
  public static String moved(String text, long from, long to) {
    return replace(text, it -> objectId(it) == from ? it.substring(0, 2) + to : it);
  }

  /// Replaces each reference by the result of `change`.
  public static String replace(String text, UnaryOperator<String> change) {
    StringBuilder result = new StringBuilder();
    int copied = 0;
    for (int at = text.indexOf(MARK); at >= 0; at = text.indexOf(MARK, copied)) {
      result.append(text, copied, at);
      copied = end(text, at);
      result.append(change.apply(text.substring(at, copied)));
    }
    return result.append(text, copied, text.length()).toString();
  }
}
