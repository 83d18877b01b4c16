package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.sqlfrontend.parser.generated.ParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;

/// `[i][j]` or `[low:high][j]` behind a value, as calls of functions. With one colon all are
/// slices, and `[j]` is `[1:j]`.
///
/// @param arguments one for each subscript; two for slices, the least or greatest integer for a
///   bound that is left out
record Subscripts(boolean slices, List<SqlNode> arguments, SqlParserPos pos) {
  /// From behind the first bracket.
  static Subscripts parse(QueryParser in, SqlParserPos pos) throws ParseException {
    List<SqlNode> indexes = new ArrayList<>();
    List<SqlNode> bounds = new ArrayList<>();
    boolean slices = false;
    do {
      SqlNode first = in.at(COLON) ? number(Integer.MIN_VALUE, pos) : in.Expression();
      if (in.accept(COLON)) {
        slices = true;
        bounds.add(first);
        bounds.add(in.at(RBRACKET) ? number(Integer.MAX_VALUE, pos) : in.Expression());
      } else {
        indexes.add(first);
        bounds.addAll(List.of(number(1, pos), first));
      }
      in.expect(RBRACKET);
    } while (in.accept(LBRACKET));
    return new Subscripts(slices, slices ? bounds : indexes, pos);
  }

  SqlNode of(SqlNode whole) {
    return call(slices ? "array_slice" : "array_get", List.of(whole));
  }

  /// The whole with the value in this place.
  SqlNode set(SqlNode whole, SqlNode value) {
    return call(slices ? "array_set_slice" : "array_set", List.of(whole, value));
  }

  private SqlNode call(String function, List<SqlNode> leading) {
    return SyntaxNodes.call(
        function, Stream.concat(leading.stream(), arguments.stream()).toList(), pos);
  }

  private static SqlNode number(int value, SqlParserPos pos) {
    return SqlLiteral.createExactNumeric(Integer.toString(value), pos);
  }
}
