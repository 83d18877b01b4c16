package io.massifdb.expression.function.system;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.call.SlotAccess;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.Lsns;
import io.massifdb.expression.value.Numeric;
import io.massifdb.expression.value.RecordValue;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The arithmetic of `pg_lsn`, and the functions on replication slots. All are evaluated at the
/// gateway, since other nodes may run a release that lacks them.
public final class ReplicationFunctions {
  private static final List<SqlType> SLOT_AND_LSN =
      List.of(SqlType.NAME, SqlType.of(TypeKind.PG_LSN));

  private ReplicationFunctions() {}

  public static void register(FunctionRegistry registry) {
    registerArithmetic(registry);
    for (String name : List.of("wal", "wal_insert", "wal_flush")) {
      acts(
          registry.strict(
              "pg_current_" + name + "_lsn() pg_lsn",
              (_, site) -> Lsns.datum(site.context().slots().currentLsn())));
    }
    // Sets of one row, so that reading both columns cannot call the function twice.
    acts(
        registry.rows(
            "pg_create_logical_replication_slot(name,name,bool=,bool=) record",
            (a, site) ->
                row(a, slots(site).create(text(a, 0), text(a, 1), flag(a, 2), flag(a, 3)))));
    acts(
        registry
            .rows(
                "pg_create_logical_replication_slot(name,name,bool,bool,bool) record",
                (a, site) -> {
                  if (flag(a, 4)) {
                    throw new SqlException(
                        SqlState.FEATURE_NOT_SUPPORTED,
                        "the slot option failover is not supported");
                  }
                  return row(a, slots(site).create(text(a, 0), text(a, 1), flag(a, 2), flag(a, 3)));
                })
            .newerThan15());
    acts(
        registry.rows(
            "pg_replication_slot_advance(name,pg_lsn) record",
            (a, site) -> row(a, slots(site).advance(text(a, 0), lsn(a, 1)))));
    acts(
        registry.strict(
            "pg_drop_replication_slot(name) void",
            (a, site) -> {
              slots(site).drop(text(a, 0));
              return "";
            }));
    for (String arguments : List.of("name,pg_lsn,int4", "name,pg_lsn,int4,variadic text")) {
      for (String verb : List.of("peek", "get")) {
        acts(
            registry.laxRows(
                "pg_logical_slot_%s_binary_changes(%s) record".formatted(verb, arguments),
                (a, site) -> changes(a, site, verb.equals("get"))));
        acts(
            registry.laxRows(
                "pg_logical_slot_%s_changes(%s) record".formatted(verb, arguments),
                (_, _) -> {
                  throw new SqlException(
                          SqlState.FEATURE_NOT_SUPPORTED,
                          "logical decoding output plugin \"pgoutput\" produces binary output")
                      .withHint("Use pg_logical_slot_" + verb + "_binary_changes.");
                }));
      }
    }
    acts(
        registry.rows(
            "pg_create_physical_replication_slot(name,bool=,bool=) record",
            (_, _) -> {
              throw noPhysicalReplication();
            }));
  }

  public static SqlException noPhysicalReplication() {
    return new SqlException(SqlState.FEATURE_NOT_SUPPORTED, "physical replication is not supported")
        .withHint("Use logical replication: replication=database and the plugin pgoutput.");
  }

  private static void registerArithmetic(FunctionRegistry registry) {
    for (String name : List.of("-", "pg_wal_lsn_diff")) {
      registry
          .strict(
              name + "(pg_lsn,pg_lsn) numeric",
              (a, _) -> Numeric.of(unsigned(a, 0).subtract(unsigned(a, 1))))
          .with(Flag.GATEWAY_ONLY);
    }
    registry
        .strict("+(pg_lsn,numeric) pg_lsn", (a, _) -> datum(unsigned(a, 0).add(whole(a, 1))))
        .with(Flag.GATEWAY_ONLY);
    registry
        .strict("-(pg_lsn,numeric) pg_lsn", (a, _) -> datum(unsigned(a, 0).subtract(whole(a, 1))))
        .with(Flag.GATEWAY_ONLY);
    registry
        .strict("+(numeric,pg_lsn) pg_lsn", (a, _) -> datum(unsigned(a, 1).add(whole(a, 0))))
        .added();
    registry.strict("pg_lsn(numeric) pg_lsn", (a, _) -> datum(whole(a, 0))).added();
    registry
        .strict("pg_lsn(text) pg_lsn", (a, _) -> Lsns.datum(Lsns.parse(text(a, 0))))
        .with(Flag.GATEWAY_ONLY);
  }

  private static Iterator<RecordValue> changes(
      @Nullable Object[] a, Function.CallSite site, boolean consume) {
    if (a[0] == null || Arrays.stream(a).skip(3).anyMatch(Objects::isNull)) {
      throw new SqlException(
          SqlState.NULL_VALUE_NOT_ALLOWED, "slot name and options must not be null");
    }
    if (a.length % 2 == 0) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "array must have even number of elements");
    }
    Map<String, String> options = new LinkedHashMap<>();
    for (int i = 3; i < a.length; i += 2) {
      if (options.put(text(a, i), text(a, i + 1)) != null) {
        throw new SqlException(SqlState.SYNTAX_ERROR, "conflicting or redundant options");
      }
    }
    long uptoLsn = a[1] == null ? 0 : lsn(a, 1);
    long uptoRows = a[2] == null ? 0 : Arguments.integer(a, 2);
    return slots(site).changes(text(a, 0), uptoLsn, uptoRows, options, consume);
  }

  private static void acts(FunctionRegistry.Entry entry) {
    entry.with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
  }

  private static SlotAccess slots(Function.CallSite site) {
    return site.context().slots();
  }

  private static Iterator<RecordValue> row(@Nullable Object[] a, long lsn) {
    return List.of(new RecordValue(SLOT_AND_LSN, List.of(text(a, 0), Lsns.datum(lsn)))).iterator();
  }

  private static String text(@Nullable Object[] a, int index) {
    return Arguments.text(a, index);
  }

  private static boolean flag(@Nullable Object[] a, int index) {
    return index < a.length && Boolean.TRUE.equals(a[index]);
  }

  /// Clamps a position that overflows a signed long, which is in the future either way.
  private static long lsn(@Nullable Object[] a, int index) {
    long lsn = Lsns.number((byte[]) requireNonNull(a[index]));
    return lsn < 0 ? Long.MAX_VALUE : lsn;
  }

  private static BigInteger unsigned(@Nullable Object[] a, int index) {
    return new BigInteger(1, (byte[]) requireNonNull(a[index]));
  }

  private static BigInteger whole(@Nullable Object[] a, int index) {
    try {
      return new BigDecimal(
              TextFormat.format(requireNonNull(a[index]), SqlType.NUMERIC, EvaluationContext.NONE))
          .setScale(0, RoundingMode.HALF_UP)
          .toBigInteger();
    } catch (NumberFormatException _) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "cannot add NaN or infinity to pg_lsn");
    }
  }

  private static byte[] datum(BigInteger lsn) {
    if (lsn.signum() < 0 || lsn.bitLength() > Long.SIZE) {
      throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, "pg_lsn out of range");
    }
    return Lsns.datum(lsn.longValue());
  }
}
