package io.massifdb.jdbc.internal.session;

import java.util.List;

/// What the grammar alone says of a text of statements. What they do to the data or the session,
/// only the server knows.
///
/// @param endsTransaction one of its statements is COMMIT, ROLLBACK, PREPARE TRANSACTION or a
///   synonym
/// @param rollsBack it is one statement, which ends the transaction without a trace
/// @param oneRequest the server answers it once, so it cannot have run in part between two answers
/// @param isOwnRead it is a query of the driver's own, which is known to have no effect
public record StatementTraits(
    boolean endsTransaction, boolean rollsBack, boolean oneRequest, boolean isOwnRead) {

  public static final StatementTraits OWN_READ = new StatementTraits(false, false, true, true);
  public static final StatementTraits EMPTY_BATCH = new StatementTraits(false, false, true, false);

  public static StatementTraits of(String sql) {
    boolean ends = TransactionEnds.areIn(sql);
    return new StatementTraits(ends, ends && isRollback(sql), !hasSeveralStatements(sql), false);
  }

  /// The traits of a batch that gets another statement.
  public StatementTraits batchedWith(StatementTraits next) {
    return new StatementTraits(endsTransaction || next.endsTransaction, false, false, false);
  }

  /// Whether it may commit even inside a transaction block. What follows a ROLLBACK commits too.
  public boolean mayCommit() {
    return endsTransaction && !rollsBack;
  }

  private static boolean isRollback(String sql) {
    List<List<String>> statements = SqlTokens.statements(sql);
    List<String> first = statements.get(0);
    return statements.size() == 1
        && (first.get(0).equals("abort")
            || (first.get(0).equals("rollback") && !first.contains("prepared")));
  }

  /// A semicolon followed by more, wherever it stands: inside a literal it costs a retry only.
  private static boolean hasSeveralStatements(String text) {
    int semicolon = text.indexOf(';');
    return semicolon >= 0 && !text.substring(semicolon + 1).isBlank();
  }
}
