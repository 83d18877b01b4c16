package io.massifdb.jdbc.internal.session;

import java.util.Locale;
import java.util.regex.Pattern;

/// Judges from a statement's text whether it can be repeated on another host. The guess is
/// conservative: a doubtful text counts as not repeatable and as leaving state behind.
///
/// @param sql the text; empty for a batch
/// @param readOnly running it twice changes nothing, unless one of its [CalledFunctions] writes
/// @param mayCommit its outcome is unknown when the connection dies while it runs, even when it is
///   the first of a transaction
/// @param rollsBack it ends the transaction without a trace
/// @param endsTransaction one of its statements is COMMIT, ROLLBACK, PREPARE TRANSACTION or a
///   synonym. This one is exact, and no guess
/// @param leavesSessionState it creates something that lives in the server's session and that
///   cannot be made again elsewhere (temporary table, LISTEN, advisory lock, cursor WITH HOLD, ...)
/// @param effects the settings that it may change
/// @param oneRequest the server answers it once, so it cannot have run in part between two answers
public record StatementTraits(
    String sql,
    boolean readOnly,
    boolean mayCommit,
    boolean rollsBack,
    boolean endsTransaction,
    boolean leavesSessionState,
    SessionEffects effects,
    boolean oneRequest) {

  public static final StatementTraits EMPTY =
      new StatementTraits("", true, false, false, false, false, SessionEffects.NONE, true);

  private static final int FLAGS = Pattern.CASE_INSENSITIVE | Pattern.DOTALL;
  private static final Pattern LEADING_NOISE =
      Pattern.compile("\\A(\\s+|--[^\\n]*\\n|/\\*.*?\\*/)*", FLAGS);
  private static final Pattern WRITES =
      Pattern.compile(
          "\\b(insert|update|delete|merge|into|nextval|setval|share|set_config|pg_\\w*lock\\w*"
              + "|pg_cancel_backend|pg_terminate_backend|analyze|lo_\\w+|dblink\\w*)\\b",
          FLAGS);
  private static final Pattern SESSION_STATE =
      Pattern.compile(
          "\\bpg_advisory_lock|\\bpg_try_advisory_lock|\\bwith\\s+hold\\b"
              + "|\\b(temp|temporary|unlogged)\\s+(table|view|sequence)\\b|\\binto\\s+temp"
              + "|\\b(table|view|sequence|into|exists)\\s+\"?pg_temp\\b",
          FLAGS);
  private static final Pattern COMMITS =
      Pattern.compile("\\b(commit|end|prepare\\s+transaction|call|do)\\b", FLAGS);

  public static StatementTraits of(String sql) {
    String text = sql.substring(skipNoise(sql));
    String word = firstWord(text);
    boolean several = hasSeveralStatements(text);
    boolean reads =
        switch (word) {
          case "select", "values", "table", "show", "with", "explain" ->
              !several && !WRITES.matcher(text).find();
          case "" -> text.isEmpty() || text.equals(";");
          default -> false;
        };
    boolean commits =
        switch (word) {
          case "commit", "end", "call", "do", "prepare" -> true;
          default -> several && COMMITS.matcher(text).find();
        };
    SessionEffects effects = SessionEffects.of(sql);
    boolean state = effects.untracked() || SESSION_STATE.matcher(text).find();
    boolean rollsBack = !several && isWholeRollback(word, text);
    return new StatementTraits(
        sql, reads, commits, rollsBack, TransactionEnds.areIn(sql), state, effects, !several);
  }

  /// The traits of a batch that gets another statement. A batch is never repeated as a read.
  public StatementTraits batchedWith(StatementTraits next) {
    return new StatementTraits(
        "",
        false,
        mayCommit || next.mayCommit,
        false,
        endsTransaction || next.endsTransaction,
        leavesSessionState || next.leavesSessionState,
        effects.and(next.effects),
        false);
  }

  /// The traits of a query that turned out to call a function that may write.
  public StatementTraits writing() {
    return new StatementTraits(
        sql, false, mayCommit, rollsBack, endsTransaction, leavesSessionState, effects, oneRequest);
  }

  private static boolean isWholeRollback(String word, String text) {
    return word.equals("abort")
        || (word.equals("rollback")
            && !text.toLowerCase(Locale.ROOT)
                .matches("(?s)rollback\\s+(prepared|(\\w+\\s+)?to)\\b.*"));
  }

  private static int skipNoise(String sql) {
    if (!sql.isEmpty() && Character.isLetter(sql.charAt(0))) {
      return 0;
    }
    var matcher = LEADING_NOISE.matcher(sql);
    return matcher.find() ? matcher.end() : 0;
  }

  private static String firstWord(String text) {
    int end = 0;
    while (end < text.length() && Character.isLetter(text.charAt(end))) {
      end++;
    }
    return text.substring(0, end).toLowerCase(Locale.ROOT);
  }

  /// A semicolon followed by more, wherever it stands: inside a literal it costs a retry only.
  private static boolean hasSeveralStatements(String text) {
    int semicolon = text.indexOf(';');
    return semicolon >= 0 && !text.substring(semicolon + 1).isBlank();
  }
}
