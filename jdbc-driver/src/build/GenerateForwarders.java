import static java.util.stream.Collectors.joining;

import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import javax.tools.ToolProvider;

/// Writes the `Forwarding...` classes, whose methods of `java.sql` only hand the call on.
///
/// The build runs this file with two arguments: the folder for the sources, and the driver's Java
/// release. The methods come from the compiler's model of that release, because reflection would
/// also find those that a newer JDK has added.
final class GenerateForwarders {
  /// @param type the interface of `java.sql`; only the methods that it declares itself count
  /// @param methods matches the names of those to forward. The compiler makes the subclass
  ///   implement the others.
  /// @param head the class up to its first generated method
  private record Forwarder(
      String type, String methods, Function<ExecutableElement, String> body, String head) {}

  private static final List<Forwarder> FORWARDERS =
      List.of(
          new Forwarder(
              "Connection",
              "(begin|end)Request|clearWarnings|create(?!Statement).*|isReadOnly|nativeSQL"
                  + "|get(Catalog|Holdability|NetworkTimeout|TypeMap|Warnings)|setCatalog",
              method -> forward("physical()", method),
              """
              abstract class ForwardingConnection implements Connection {
                /// Returns the physical connection, first replacing a dead one if no state is lost by that.
                abstract Connection physical() throws SQLException;
              """),
          new Forwarder(
              "Statement",
              "clearWarnings|enquote.*|get(?!Connection|GeneratedKeys|ResultSet$).*|is(?!Closed).*",
              method -> forward("delegate()", method),
              """
              abstract class ForwardingStatement implements Statement {
                /// Returns the statement on the current physical connection.
                abstract Statement delegate() throws SQLException;
              """),
          new Forwarder(
              "PreparedStatement",
              "set.*",
              GenerateForwarders::setParameter,
              """
              abstract class ForwardingPreparedStatement extends MassifStatement implements PreparedStatement {
                ForwardingPreparedStatement(MassifConnection connection, Opener<PreparedStatement> opener)
                    throws SQLException {
                  super(connection, opener);
                }

                /// Sets a parameter now, and again if the statement has to be prepared on another connection.
                abstract void set(int index, Setter<PreparedStatement> setter) throws SQLException;

                /// Sets an object parameter, keeping a copy for a replay.
                abstract <V> void set(int index, V value, Binder<V> binder) throws SQLException;

                interface Binder<V> {
                  void bind(PreparedStatement statement, V value) throws SQLException;
                }

                /// Sets a parameter that can be read only once: the statement cannot move to another connection.
                abstract void setOnce(int index, Setter<PreparedStatement> setter) throws SQLException;
              """),
          new Forwarder(
              "CallableStatement",
              ".*",
              method -> forward("call()", method),
              """
              abstract class ForwardingCallableStatement extends MassifPreparedStatement implements CallableStatement {
                ForwardingCallableStatement(MassifConnection connection, Opener<PreparedStatement> opener, String sql)
                    throws SQLException {
                  super(connection, opener, sql);
                }

                abstract CallableStatement call() throws SQLException;
              """),
          new Forwarder(
              "ResultSet",
              "(?!getStatement).*",
              method -> forward("rows", method),
              """
              abstract class ForwardingResultSet implements ResultSet {
                ResultSet rows;

                ForwardingResultSet(ResultSet rows) {
                  this.rows = rows;
                }
              """),
          new Forwarder(
              "DatabaseMetaData",
              "(?!getConnection|getDriver|getURL).*",
              method -> "return ask(metaData -> metaData." + call(method) + ");",
              """
              abstract class ForwardingDatabaseMetaData implements DatabaseMetaData {
                /// Each call is a read, and may be asked again on another host.
                abstract <T> T ask(Question<DatabaseMetaData, T> question) throws SQLException;
              """));

  private static final String PREAMBLE =
      """
      // Generated by jdbc-driver/src/build/GenerateForwarders.java. Do not edit.
      package io.massifdb.jdbc;

      import java.sql.*;

      @SuppressWarnings("deprecation")
      """;

  private GenerateForwarders() {}

  public static void main(String[] arguments) throws IOException {
    Path folder = Files.createDirectories(Path.of(arguments[0], "io", "massifdb", "jdbc"));
    List<String> options = List.of("--release", arguments[1], "-proc:none");
    var compiler = ToolProvider.getSystemJavaCompiler();
    Elements model =
        ((JavacTask) compiler.getTask(null, null, null, options, null, null)).getElements();
    for (Forwarder forwarder : FORWARDERS) {
      Path file = folder.resolve("Forwarding" + forwarder.type() + ".java");
      String source = source(forwarder, model);
      // A new time on the file would make Maven compile the driver and all its users again.
      if (!Files.exists(file) || !Files.readString(file).equals(source)) {
        Files.writeString(file, source);
      }
    }
  }

  private static String source(Forwarder forwarder, Elements model) {
    var type = model.getTypeElement("java.sql." + forwarder.type());
    return ElementFilter.methodsIn(type.getEnclosedElements()).stream()
        .filter(method -> method.getSimpleName().toString().matches(forwarder.methods()))
        .map(method ->
            "\n  @Override%s\n  public %s throws SQLException {\n    %s\n  }\n"
                .formatted(
                    model.isDeprecated(method) ? "\n  @Deprecated" : "",
                    signature(method),
                    forwarder.body().apply(method)))
        .collect(joining("", PREAMBLE + forwarder.head(), "}\n"));
  }

  /// The JDK keeps no names of parameters, so they are `p0`, `p1` and so on.
  private static String signature(ExecutableElement method) {
    List<String> types = parameterTypes(method);
    return (method.getTypeParameters().isEmpty() ? "" : "<" + method.getTypeParameters() + "> ")
        + method.getReturnType()
        + " "
        + method.getSimpleName()
        + parenthesized(IntStream.range(0, types.size()).mapToObj(i -> types.get(i) + " p" + i));
  }

  private static String forward(String target, ExecutableElement method) {
    boolean returns = method.getReturnType().getKind() != TypeKind.VOID;
    return (returns ? "return " : "") + target + "." + call(method) + ";";
  }

  /// A setter takes the index and then the value. How the statement remembers the value for another
  /// connection depends on its type.
  private static String setParameter(ExecutableElement method) {
    List<String> types = parameterTypes(method);
    String call = call(method);
    if (types.get(1).startsWith("java.io.")) {
      return "setOnce(p0, statement -> statement." + call + ");";
    }
    if (method.getParameters().get(1).asType().getKind().isPrimitive()) {
      return "set(p0, statement -> statement." + call + ");";
    }
    String copies = "";
    if (types.get(types.size() - 1).equals("java.util.Calendar")) {
      copies = "java.util.Calendar zone = ParameterValues.copyCalendar(p2);\n    ";
      call = call.replace("p2", "zone");
    }
    return copies
        + "set(p0, p1, (statement, kept) -> statement."
        + call.replace("p1", "kept")
        + ");";
  }

  private static String call(ExecutableElement method) {
    return method.getSimpleName()
        + parenthesized(IntStream.range(0, method.getParameters().size()).mapToObj(i -> "p" + i));
  }

  private static List<String> parameterTypes(ExecutableElement method) {
    return method.getParameters().stream().map(each -> each.asType().toString()).toList();
  }

  private static String parenthesized(Stream<String> items) {
    return items.collect(joining(", ", "(", ")"));
  }
}
