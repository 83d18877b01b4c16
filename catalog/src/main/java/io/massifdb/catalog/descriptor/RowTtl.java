package io.massifdb.catalog.descriptor;

import java.util.LinkedHashMap;
import java.util.Map;

/// When the rows of a table expire, and how its job deletes them (ADR 0160).
///
/// @param expressionSql a stored definition over the table's row, of type `timestamptz`
/// @param options the other `ttl_` parameters that were set, checked and in a normal form
public record RowTtl(String expressionSql, OptionList options) {
  public static final String SWITCH = "ttl";
  public static final String EXPRESSION = "ttl_expiration_expression";
  public static final String CRON = "ttl_job_cron";
  public static final String PAUSE = "ttl_pause";
  public static final String SELECT_BATCH_SIZE = "ttl_select_batch_size";
  public static final String DELETE_BATCH_SIZE = "ttl_delete_batch_size";
  public static final String SELECT_RATE_LIMIT = "ttl_select_rate_limit";
  public static final String DELETE_RATE_LIMIT = "ttl_delete_rate_limit";

  /// The catalog shows this parameter for every TTL, so a dump has it, and a TTL that is created
  /// with it starts paused. It is not stored.
  public static final String PAUSE_ON_RESTORE = "ttl_pause_on_restore";

  public String cron() {
    return options.values().getOrDefault(CRON, "@daily");
  }

  public boolean isPaused() {
    return "true".equals(options.values().get(PAUSE));
  }

  public int selectBatchSize() {
    return number(SELECT_BATCH_SIZE, 500);
  }

  public int deleteBatchSize() {
    return number(DELETE_BATCH_SIZE, 100);
  }

  /// Rows per second; 0 for no limit.
  public int selectRateLimit() {
    return number(SELECT_RATE_LIMIT, 0);
  }

  /// Rows per second; 0 for no limit.
  public int deleteRateLimit() {
    return number(DELETE_RATE_LIMIT, 0);
  }

  private int number(String name, int usual) {
    String value = options.values().get(name);
    return value == null ? usual : Integer.parseInt(value);
  }

  public RowTtl withExpression(String sql) {
    return new RowTtl(sql, options);
  }

  public RowTtl paused() {
    return isPaused() ? this : new RowTtl(expressionSql, options.with(Map.of(PAUSE, "true")));
  }

  /// Returns the storage parameters that declare this.
  ///
  /// @param expression the expression as the reading session prints it
  public Map<String, String> parameters(String expression) {
    Map<String, String> parameters = new LinkedHashMap<>();
    parameters.put(SWITCH, "on");
    parameters.put(EXPRESSION, expression);
    parameters.putAll(options.values());
    parameters.put(PAUSE_ON_RESTORE, "true");
    return parameters;
  }
}
