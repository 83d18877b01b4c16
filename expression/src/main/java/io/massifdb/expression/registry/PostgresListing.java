package io.massifdb.expression.registry;

import io.massifdb.expression.registry.PostgresSignature.Parameter;
import io.massifdb.expression.text.ResourceText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The functions and operators of PostgreSQL 15, whether MassifDB has them or not. `SignaturesTest`
/// records the two files. Thread-safe.
public final class PostgresListing {
  /// A row of `pg_operator`; the left type is 0 for a prefix operator.
  public record Operator(
      long oid,
      String name,
      long left,
      long right,
      long result,
      long commutator,
      long negator,
      boolean canHash,
      boolean canMerge,
      long function) {
    public List<Long> operands() {
      return left == 0 ? List.of(right) : List.of(left, right);
    }
  }

  /// Ordinary statements ask for a few names only, so a line is parsed when it is first needed.
  private static final Map<String, List<String>> LINES = linesByName();

  private static final Map<String, List<PostgresSignature>> PARSED = new ConcurrentHashMap<>();

  private static final class Operators {
    static final List<Operator> ALL =
        lines("postgres-operators.txt").stream().map(PostgresListing::operator).toList();
  }

  private PostgresListing() {}

  public static List<PostgresSignature> functions(String name) {
    List<String> lines = LINES.get(name);
    return lines == null
        ? List.of()
        : PARSED.computeIfAbsent(name, _ -> lines.stream().map(PostgresListing::parse).toList());
  }

  /// All functions, in the order of their oids.
  public static List<PostgresSignature> functions() {
    return LINES.keySet().stream()
        .flatMap(name -> functions(name).stream())
        .sorted(Comparator.comparingLong(PostgresSignature::oid))
        .toList();
  }

  public static List<Operator> operators() {
    return Operators.ALL;
  }

  private static List<String> lines(String file) {
    return ResourceText.lines(PostgresListing.class, file);
  }

  private static Map<String, List<String>> linesByName() {
    Map<String, List<String>> lines = new HashMap<>();
    for (String line : lines("postgres-functions.txt")) {
      int start = line.indexOf('\t') + 1;
      String name = line.substring(start, line.indexOf('\t', start));
      lines.computeIfAbsent(name, _ -> new ArrayList<>()).add(line);
    }
    return lines;
  }

  /// Reads one line in the format of `postgres-functions.txt`.
  public static PostgresSignature parse(String line) {
    String[] fields = line.split("\t", -1);
    List<Long> arguments = words(fields, 2).stream().map(Long::valueOf).toList();
    return new PostgresSignature(
        Long.parseLong(fields[0]),
        fields[1],
        arguments,
        Long.parseLong(fields[3]),
        fields[4],
        fields[5].equals("t"),
        fields[6].equals("t"),
        fields[7],
        words(fields, 8).isEmpty() ? 0 : Long.parseLong(fields[8]),
        words(fields, 9),
        parameters(fields, arguments));
  }

  private static List<Parameter> parameters(String[] fields, List<Long> arguments) {
    List<String> names = words(fields, 10);
    List<String> modes = words(fields, 11);
    List<String> types = words(fields, 12);
    List<String> defaults = fields.length > 13 ? List.of(fields[13].split(", ", -1)) : List.of();
    List<Parameter> parameters = new ArrayList<>();
    int nextDefault = defaults.size() - arguments.size();
    for (int i = 0; i < Math.max(arguments.size(), types.size()); i++) {
      String mode = modes.isEmpty() ? "i" : modes.get(i);
      int place = mode.equals("o") ? -1 : nextDefault++;
      parameters.add(
          new Parameter(
              names.isEmpty() ? "" : names.get(i),
              mode,
              types.isEmpty() ? arguments.get(i) : Long.parseLong(types.get(i)),
              place < 0 ? null : defaults.get(place)));
    }
    return List.copyOf(parameters);
  }

  /// Empty fields at the end of a line are left out.
  private static List<String> words(String[] fields, int index) {
    return index >= fields.length || fields[index].isEmpty()
        ? List.of()
        : List.of(fields[index].split(" ", -1));
  }

  private static Operator operator(String line) {
    String[] fields = line.split("\t", -1);
    return new Operator(
        Long.parseLong(fields[0]),
        fields[1],
        Long.parseLong(fields[2]),
        Long.parseLong(fields[3]),
        Long.parseLong(fields[4]),
        Long.parseLong(fields[5]),
        Long.parseLong(fields[6]),
        fields[7].equals("t"),
        fields[8].equals("t"),
        Long.parseLong(fields[9]));
  }
}
