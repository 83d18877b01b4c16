package io.massifdb.expression.registry;

import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.PostgresSignature.Parameter;
import io.massifdb.expression.text.ResourceText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The functions and operators of PostgreSQL 15 and 18, whether MassifDB has them or not. Both
/// versions have the same operators. `SignaturesTest` records the files. Thread-safe.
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

  /// The functions of one version. Ordinary statements ask for a few names only, so a line is
  /// parsed when it is first needed.
  private static final class Functions {
    private final Map<String, List<String>> lines = new HashMap<>();
    private final Map<String, List<PostgresSignature>> parsed = new ConcurrentHashMap<>();

    Functions(Collection<String> all) {
      for (String line : all) {
        int start = line.indexOf('\t') + 1;
        String name = line.substring(start, line.indexOf('\t', start));
        lines.computeIfAbsent(name, _ -> new ArrayList<>()).add(line);
      }
    }

    List<PostgresSignature> named(String name) {
      List<String> found = lines.get(name);
      return found == null
          ? List.of()
          : parsed.computeIfAbsent(name, _ -> Each.map(found, PostgresListing::parse));
    }

    List<PostgresSignature> all() {
      return lines.keySet().stream()
          .flatMap(name -> named(name).stream())
          .sorted(Comparator.comparingLong(PostgresSignature::oid))
          .toList();
    }
  }

  private static final List<String> LINES = lines("postgres-functions.txt");
  private static final Functions OF_15 = new Functions(LINES);
  private static final Functions OF_18 =
      new Functions(changed(LINES, lines("postgres-18-functions.txt")));

  private static final class Operators {
    static final List<Operator> ALL =
        lines("postgres-operators.txt").stream().map(PostgresListing::operator).toList();
  }

  private PostgresListing() {}

  /// The functions of a name that a call may mean on any cluster: those of 15, and then those of 18
  /// that take other types.
  public static List<PostgresSignature> functions(String name) {
    List<PostgresSignature> all = new ArrayList<>(OF_15.named(name));
    all.addAll(Each.filter(OF_18.named(name), PostgresListing::isNewerThan15));
    return all;
  }

  public static List<PostgresSignature> functions(String name, PostgresVersion version) {
    return of(version).named(name);
  }

  /// All functions of a version, in the order of their oids.
  public static List<PostgresSignature> functions(PostgresVersion version) {
    return of(version).all();
  }

  private static Functions of(PostgresVersion version) {
    return switch (version) {
      case V15 -> OF_15;
      case V18 -> OF_18;
    };
  }

  /// Whether PostgreSQL 15 has no function of this name and these argument types.
  public static boolean isNewerThan15(PostgresSignature signature) {
    return !Each.any(
        OF_15.named(signature.name()), it -> it.arguments().equals(signature.arguments()));
  }

  public static List<Operator> operators() {
    return Operators.ALL;
  }

  private static List<String> lines(String file) {
    return ResourceText.lines(PostgresListing.class, file);
  }

  /// A change replaces the line of its oid, or removes that line if it has nothing but the oid.
  private static Collection<String> changed(List<String> lines, List<String> changes) {
    Map<String, String> byOid = new LinkedHashMap<>();
    for (List<String> file : List.of(lines, changes)) {
      for (String line : file) {
        int tab = line.indexOf('\t');
        if (tab < 0) {
          byOid.remove(line);
        } else {
          byOid.put(line.substring(0, tab), line);
        }
      }
    }
    return byOid.values();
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
