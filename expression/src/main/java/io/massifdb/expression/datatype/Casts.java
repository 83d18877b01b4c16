package io.massifdb.expression.datatype;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.RangeDefinition;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.value.NetworkAddresses;
import io.massifdb.expression.value.RecordValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Which conversions between types exist (as `pg_cast`), and which [DataType] makes each. Besides
/// the listed pairs every type converts to the text types in an assignment, and from them when
/// asked explicitly, by its text form; `unknown` converts to everything.
public final class Casts {
  /// Where a cast may be applied. Each context also allows the casts of the earlier ones.
  public enum Context {
    IMPLICIT,
    ASSIGNMENT,
    EXPLICIT
  }

  /// A listed conversion, with the type whose [DataType#convert] makes it.
  private record Pair(Context context, TypeKind converter) {}

  /// By the oids of source and target. A domain has the oid of its base type.
  private static final Map<Integer, Map<Integer, Pair>> PAIRS = new HashMap<>();

  private Casts() {}

  /// The least explicit place where the conversion is allowed; null when there is no such
  /// conversion. Equal kinds are IMPLICIT whatever their modifiers.
  public static @Nullable Context context(SqlType from, SqlType to) {
    if (from.sameKind(to)
        || from.kind() == TypeKind.UNKNOWN
        || (from.kind() == to.kind() && (isString(to) || to.kind() == TypeKind.JSONB))) {
      return Context.IMPLICIT;
    }
    UserCasts.UserCast call = UserCasts.byFunction(from, to);
    if (call != null) {
      return call.context();
    }
    SqlType fromElement = from.element();
    SqlType toElement = to.element();
    if (fromElement != null && toElement != null) {
      return context(fromElement, toElement);
    }
    if (toElement != null && from.isVector()) {
      return context(from.elementType(), toElement);
    }
    if (from.kind() == TypeKind.RECORD && to.kind() == TypeKind.RECORD) {
      return castsRows(from, to) ? Context.IMPLICIT : null;
    }
    Context listed = listed(from, to);
    if (listed != null) {
      return listed;
    }
    RangeDefinition range = from.range();
    if (range != null && range.multirange().oid() == to.oid()) {
      return Context.EXPLICIT;
    }
    Context defined = UserCasts.context(from, to);
    if (defined != null) {
      return defined;
    }
    if (from.kind().isPolymorphic() || to.kind().isPolymorphic()) {
      return null;
    }
    if (isString(to)) {
      return Context.ASSIGNMENT;
    }
    return isString(from) ? Context.EXPLICIT : null;
  }

  /// Returns the context of a built-in `pg_cast` pair; null for any other pair.
  public static @Nullable Context listed(SqlType from, SqlType to) {
    Pair pair = pair(from, to);
    return pair == null ? null : pair.context();
  }

  private static @Nullable Pair pair(SqlType from, SqlType to) {
    Map<Integer, Pair> targets = PAIRS.get(from.oid());
    return targets == null ? null : targets.get(to.oid());
  }

  /// A row without a type of its own converts to any composite type, and back.
  private static boolean castsRows(SqlType from, SqlType to) {
    RowType source = from.row();
    RowType target = to.row();
    return source == null || target == null || !isComposite(source) || !isComposite(target);
  }

  private static boolean isComposite(RowType row) {
    return row.isNamed() && !row.isOfTable();
  }

  private static boolean isString(SqlType type) {
    return type.kind().category() == 'S';
  }

  /// Whether an argument of the first type may be passed for the second.
  public static boolean isImplicit(SqlType from, SqlType to) {
    return context(from, to) == Context.IMPLICIT;
  }

  /// Whether a value of the first type may be stored in a column of the second.
  public static boolean isAssignable(SqlType from, SqlType to) {
    Context context = context(from, to);
    return from.sameKind(to) || (context != null && context != Context.EXPLICIT);
  }

  static {
    add(Context.IMPLICIT, "int2>int4,int8,numeric,float4,float8,oid");
    add(Context.IMPLICIT, "int4>int8,numeric,float4,float8,oid");
    add(Context.ASSIGNMENT, "int4>int2");
    add(Context.EXPLICIT, "int4>bool,char bool>int4 char>int4");
    add(Context.IMPLICIT, "int8>numeric,float4,float8,oid");
    add(Context.ASSIGNMENT, "int8>int2,int4");
    add(Context.IMPLICIT, "numeric>float4,float8 float4>float8");
    add(
        Context.ASSIGNMENT,
        "numeric>int2,int4,int8 float4>int2,int4,int8,numeric"
            + " float8>int2,int4,int8,float4,numeric");
    add(
        Context.IMPLICIT,
        "text>bpchar,varchar,name,regclass varchar>text,bpchar,name,regclass"
            + " bpchar>text,varchar,name name>text");
    add(
        Context.ASSIGNMENT,
        "name>bpchar,varchar text>char varchar>char bpchar>char char>varchar,bpchar");
    add(Context.IMPLICIT, "char>text");
    add(Context.ASSIGNMENT, "bool>text,varchar,bpchar");
    for (TypeKind kind : TypeKind.values()) {
      if (kind.isRegistered()) {
        String reg = kind.catalogName();
        add(Context.IMPLICIT, "reg>oid oid>reg int2>reg int4>reg int8>reg".replace("reg", reg));
        add(Context.ASSIGNMENT, reg + ">int4,int8");
      }
    }
    add(Context.IMPLICIT, "regproc>regprocedure regprocedure>regproc");
    add(Context.IMPLICIT, "regoper>regoperator regoperator>regoper");
    add(Context.ASSIGNMENT, "oid>int4,int8");
    add(Context.IMPLICIT, "date>timestamp,timestamptz timestamp>timestamptz time>interval,timetz");
    add(
        Context.ASSIGNMENT,
        "timestamp>date,time timestamptz>timestamp,date,time,timetz interval>time timetz>time");
    add(Context.IMPLICIT, "cidr>inet");
    add(Context.ASSIGNMENT, "inet>cidr");
    add(Context.ASSIGNMENT, "json>jsonb jsonb>json");
    add(Context.EXPLICIT, "jsonb>bool,int2,int4,int8,numeric,float4,float8");
    add(Context.IMPLICIT, "pg_node_tree>text");
    for (TypeKind kind : TypeKind.values()) {
      for (Context context : Context.values()) {
        add(context, DataTypes.of(kind).casts(context), kind);
      }
    }
  }

  /// Adds conversions that their target types make.
  private static void add(Context context, String groups) {
    add(context, groups, null);
  }

  /// Adds `source>target,target` groups, separated by blanks.
  private static void add(Context context, String groups, @Nullable TypeKind converter) {
    for (String group : groups.isEmpty() ? new String[0] : groups.split(" ", -1)) {
      int arrow = group.indexOf('>');
      Map<Integer, Pair> targets =
          PAIRS.computeIfAbsent(type(group.substring(0, arrow)).oid(), _ -> new HashMap<>());
      for (String name : group.substring(arrow + 1).split(",", -1)) {
        SqlType target = type(name);
        targets.put(target.oid(), new Pair(context, converter == null ? target.kind() : converter));
      }
    }
  }

  private static SqlType type(String catalogName) {
    if (catalogName.startsWith("_")) {
      return SqlType.array(type(catalogName.substring(1)));
    }
    for (TypeKind kind : TypeKind.values()) {
      if (kind.catalogName().equals(catalogName)) {
        return SqlType.of(kind);
      }
    }
    throw new AssertionError("no type " + catalogName);
  }

  /// Converts a datum; applies the modifiers of the target. The caller has checked [#context].
  ///
  /// @param explicit true for CAST: strings are cut silently
  public static @Nullable Object cast(
      @Nullable Object value,
      SqlType from,
      SqlType to,
      boolean explicit,
      EvaluationContext context) {
    if (value == null) {
      return null;
    }
    if (from.sameKind(to) || (from.kind() == TypeKind.JSONB && to.kind() == TypeKind.JSONB)) {
      return applyModifiers(value, to, explicit);
    }
    RowType row = to.row();
    if (value instanceof RecordValue record && row != null) {
      return castRow(record, row, explicit, context);
    }
    SqlType toElement = to.element();
    if (value instanceof ArrayValue array && toElement != null) {
      return applyModifiers(castArray(array, toElement, explicit, context), to, explicit);
    }
    if (isString(to) || to.kind() == TypeKind.INTERNAL_CHAR) {
      return applyModifiers(toText(value, from, to, context), to, explicit);
    }
    if (isString(from) || from.kind() == TypeKind.UNKNOWN) {
      return parseText((String) value, to, explicit, context);
    }

    boolean fromTimestamp =
        from.kind() == TypeKind.TIMESTAMP || from.kind() == TypeKind.TIMESTAMPTZ;
    boolean toTimeOfDay = to.kind() == TypeKind.TIME || to.kind() == TypeKind.TIMETZ;
    if (fromTimestamp && toTimeOfDay && DateTimes.isInfinite((Long) value)) {
      return null;
    }
    if (value.equals("null") && mayGiveNull(from, to)) {
      return null;
    }
    Pair pair = pair(from, to);
    DataType converter = DataTypes.of(pair == null ? to.kind() : pair.converter());
    return applyModifiers(converter.convert(value, from, to, explicit, context), to, explicit);
  }

  /// Whether the cast makes NULL of JSON's null.
  public static boolean mayGiveNull(SqlType from, SqlType to) {
    return from.kind() == TypeKind.JSONB
        && (to.kind() == TypeKind.BOOLEAN || to.kind().category() == 'N')
        && pair(from, to) != null;
  }

  /// The row with its fields converted to those of the type; 42846 when their numbers differ.
  public static RecordValue castRow(
      RecordValue row, RowType to, boolean explicit, EvaluationContext context) {
    List<RowType.Field> fields = to.fields();
    if (row.types().size() != fields.size()) {
      throw new SqlException(
          SqlState.CANNOT_COERCE,
          "cannot cast type record to " + to.name(),
          "Input has too " + (row.types().size() < fields.size() ? "few" : "many") + " columns.",
          null);
    }
    @Nullable Object[] values = new @Nullable Object[fields.size()];
    for (int i = 0; i < values.length; i++) {
      Object value = row.values().get(i);
      values[i] = cast(value, row.types().get(i), fields.get(i).type(), explicit, context);
    }
    return new RecordValue(to.types(), Arrays.asList(values));
  }

  private static ArrayValue castArray(
      ArrayValue array, SqlType to, boolean explicit, EvaluationContext context) {
    List<@Nullable Object> values = new ArrayList<>();
    for (Object value : array.values()) {
      values.add(cast(value, array.element(), to, explicit, context));
    }
    return new ArrayValue(to, values, array.dimensions(), array.lowerBounds());
  }

  private static Object parseText(
      String text, SqlType to, boolean explicit, EvaluationContext context) {
    Object parsed = TextParser.parse(text, to.asRead(), context);
    return applyModifiers(parsed, to, explicit);
  }

  private static Object toText(Object value, SqlType from, SqlType to, EvaluationContext context) {
    String text =
        switch (from.kind()) {
          case BOOLEAN -> (Boolean) value ? "true" : "false";
          case INET -> NetworkAddresses.format((byte[]) value, true);
          case XML -> (String) value;
          case CHAR ->
              to.kind() == TypeKind.CHAR ? (String) value : Texts.stripBlanks((String) value);
          default ->
              from.kind() == TypeKind.INT4 && to.kind() == TypeKind.INTERNAL_CHAR
                  ? charOf((Long) value)
                  : TextFormat.format(value, from, context);
        };
    return DataTypes.of(to.kind()).parse(text, to, context);
  }

  private static String charOf(long code) {
    if (code < -128 || code > 127) {
      throw new SqlException(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "\"char\" out of range");
    }
    return code == 0 ? "" : Character.toString((char) (code & 0xff));
  }

  /// Fits a value of the kind into the length, precision and scale of the type.
  public static Object applyModifiers(Object value, SqlType type, boolean explicit) {
    return value instanceof ArrayValue array && type.isArray()
        ? fitElements(array, type.declaredElement(), explicit)
        : DataTypes.fit(value, type, explicit);
  }

  private static ArrayValue fitElements(ArrayValue array, SqlType element, boolean explicit) {
    if (element.typmod() < 0) {
      return array;
    }
    List<@Nullable Object> values = new ArrayList<>();
    for (Object value : array.values()) {
      values.add(value == null ? null : applyModifiers(value, element, explicit));
    }
    return new ArrayValue(array.element(), values, array.dimensions(), array.lowerBounds());
  }
}
