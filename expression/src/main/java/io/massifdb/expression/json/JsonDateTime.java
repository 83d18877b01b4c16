package io.massifdb.expression.json;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datetime.DateFields;
import io.massifdb.expression.datetime.DatePattern;
import io.massifdb.expression.datetime.DateStyle;
import io.massifdb.expression.datetime.DateTemplateParser;
import io.massifdb.expression.datetime.DateTimeFormat;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.value.ZonedTimes;
import io.massifdb.expression.zone.Zone;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The item that a path's `.datetime()` makes of a string. A result shows it as a string again.
///
/// @param value the datum of its type
/// @param offset the seconds east of Greenwich that the string gave, which a result repeats
record JsonDateTime(TypeKind kind, long value, int offset) {
  static final SqlState INVALID_ARGUMENT = new SqlState("22031");

  private static final Set<String> OF_TIME =
      Set.of(
          "AM PM A.M. P.M. HH HH12 HH24 MI SS SSSS SSSSS MS US FF1 FF2 FF3 FF4 FF5 FF6".split(" "));
  private static final Set<String> OF_ZONE = Set.of("TZH", "TZM", "TZ", "OF");
  private static final Map<String, List<DatePattern>> ISO_TEMPLATES = new ConcurrentHashMap<>();

  /// The templates of ISO 8601 that have the separators of the text. Trying all of them would cost
  /// an exception for each.
  private static List<String> isoTemplates(String text) {
    int colon = text.indexOf(':');
    if (colon < 0) {
      return List.of("yyyy-mm-dd");
    }
    String date =
        text.contains("T")
            ? "yyyy-mm-dd\"T\""
            : text.lastIndexOf('-', colon) > 0 ? "yyyy-mm-dd " : "";
    String local = date + "HH24:MI:SS" + (text.contains(".") ? ".US" : "");
    return text.indexOf(':', colon + 1) == text.lastIndexOf(':')
        ? List.of(local, local + "TZH")
        : List.of(local + "TZH:TZM");
  }

  /// Reads a text in one of the forms of ISO 8601.
  static JsonDateTime parse(String text) {
    for (String template : isoTemplates(text)) {
      try {
        return parse(text, ISO_TEMPLATES.computeIfAbsent(template, DatePattern::parseStandard));
      } catch (SqlException e) {
        if (!e.state().code().startsWith("22")) {
          throw e;
        }
      }
    }
    throw new SqlException(INVALID_ARGUMENT, "datetime format is not recognized: \"" + text + "\"")
        .withHint("Use a datetime template argument to specify the input data format.");
  }

  /// The fields of the template decide the type.
  static JsonDateTime parse(String text, List<DatePattern> template) {
    DateFields fields = DateTemplateParser.parseStandard(text, template);
    boolean dated = false;
    boolean timed = false;
    boolean zoned = false;
    for (DatePattern pattern : template) {
      if (pattern instanceof DatePattern.Keyword key && !key.name().equals("FX")) {
        timed |= OF_TIME.contains(key.name());
        zoned |= OF_ZONE.contains(key.name());
        dated |= !OF_TIME.contains(key.name()) && !OF_ZONE.contains(key.name());
      }
    }
    if (!timed && (zoned || !dated)) {
      throw new SqlException(
          SqlState.INVALID_DATETIME_FORMAT,
          "datetime format is " + (dated ? "zoned but not timed" : "not dated and not timed"));
    }
    if (!timed) {
      return new JsonDateTime(TypeKind.DATE, fields.date(), 0);
    }
    long value = dated ? fields.timestamp(Zone.UTC) : fields.timeOfDay();
    if (!zoned) {
      return new JsonDateTime(dated ? TypeKind.TIMESTAMP : TypeKind.TIME, value, 0);
    }
    int offset = fields.offset();
    return dated
        ? new JsonDateTime(TypeKind.TIMESTAMPTZ, value, offset)
        : new JsonDateTime(TypeKind.TIMETZ, ZonedTimes.of(value, offset), offset);
  }

  /// The text of ISO 8601.
  String text() {
    return switch (kind) {
      case DATE -> DateTimeFormat.formatDate(value, DateStyle.DEFAULT);
      case TIME -> DateTimeFormat.formatTime(value);
      case TIMETZ -> DateTimeFormat.withOffsetMinutes(DateTimeFormat.formatTimeTz(value));
      case TIMESTAMP -> DateTimeFormat.formatIso(value, null);
      default -> DateTimeFormat.formatIso(value, Zone.ofOffset(offset));
    };
  }

  /// Returns null if one item is a time of day and the other has a date.
  ///
  /// @param session gives the zone of an item that has none; null if the caller must not depend on
  ///   the session
  @Nullable Integer order(JsonDateTime other, @Nullable EvaluationContext session) {
    if (isTimeOfDay() != other.isTimeOfDay()) {
      return null;
    }
    if (kind == other.kind) {
      return Long.compare(value, other.value);
    }
    if (isZoned() == other.isZoned()) {
      return Long.compare(local(), other.local());
    }
    if (session == null) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "cannot convert value from %s to %s without time zone usage"
                  .formatted(
                      (isZoned() ? other.kind : kind).catalogName(),
                      (isZoned() ? kind : other.kind).catalogName()))
          .withHint("Use *_tz() function for time zone support.");
    }
    return Long.compare(zoned(session), other.zoned(session));
  }

  private boolean isTimeOfDay() {
    return kind == TypeKind.TIME || kind == TypeKind.TIMETZ;
  }

  private boolean isZoned() {
    return kind == TypeKind.TIMETZ || kind == TypeKind.TIMESTAMPTZ;
  }

  /// A date beyond the last timestamp is greater than all of them.
  private long local() {
    if (kind != TypeKind.DATE) {
      return value;
    }
    return value >= Long.MAX_VALUE / DateTimes.MICROS_PER_DAY - 1
        ? DateTimes.INFINITY
        : value * DateTimes.MICROS_PER_DAY;
  }

  private long zoned(EvaluationContext session) {
    if (isZoned()) {
      return value;
    }
    Zone zone = session.timeZone();
    if (kind == TypeKind.TIME) {
      long today = DateTimes.timestampToDate(DateTimes.toLocal(session.transactionMicros(), zone));
      return ZonedTimes.onDay(today, value, zone);
    }
    long local = local();
    return DateTimes.isInfinite(local)
        ? local
        : local
            - zone.offsetOfLocal(Math.floorDiv(local, DateTimes.MICROS_PER_SECOND))
                * DateTimes.MICROS_PER_SECOND;
  }
}
