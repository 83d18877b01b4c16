package io.massifdb.fuzzer.query;

import io.massifdb.fuzzer.cases.Tree;
import java.util.List;

/// Ways to ask the same question twice: whatever a query means, both answers are equal. What is
/// asked is made of results, a FROM clause and a condition ([QueryGenerator#parts]).
public enum Metamorphosis {
  /// A condition is true, false or unknown of each row, so the three parts are the whole.
  PARTITIONS {
    @Override
    Question ask(String results, String from, String condition) {
      String all = "SELECT " + results + " FROM " + from;
      return new Question(
          all,
          String.join(
              " UNION ALL ",
              List.of(
                  all + " WHERE " + condition,
                  all + " WHERE NOT (" + condition + ")",
                  all + " WHERE (" + condition + ") IS NULL")));
    }
  },

  /// A condition that filters may choose indexes and joins; one that is a result may not.
  CONDITION_AS_RESULT {
    @Override
    Question ask(String results, String from, String condition) {
      return new Question(
          "SELECT count(*) FROM " + from + " WHERE " + condition,
          "SELECT count(CASE WHEN " + condition + " THEN 1 END) FROM " + from);
    }
  },

  /// A result is the same whether it stands alone or beside others, and whoever reads it.
  SUB_QUERY {
    @Override
    Question ask(String results, String from, String condition) {
      String inner = "SELECT " + results + " FROM " + from + " WHERE " + condition;
      return new Question(inner, "WITH q AS MATERIALIZED (" + inner + ") SELECT * FROM q");
    }
  };

  record Question(String first, String second) {}

  abstract Question ask(String results, String from, String condition);

  /// @param parts the tree of [QueryGenerator#parts], maybe made smaller
  Question ask(Tree parts) {
    List<Tree> three = ((Tree.Node) parts).parts();
    return ask(three.get(0).text(), three.get(1).text(), three.get(2).text());
  }
}
