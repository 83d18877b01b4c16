package io.massifdb.expression.json;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datetime.DateFields;
import io.massifdb.expression.datetime.DatePattern;
import io.massifdb.expression.datetime.DateStyle;
import io.massifdb.expression.datetime.DateTemplateParser;
import io.massifdb.expression.datetime.DateTimeFormat;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.value.ZonedTimes;
import io.massifdb.expression.zone.Abbreviations;
import io.massifdb.expression.zone.Offsets;
import io.massifdb.expression.zone.Zone;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The item that a path's `.datetime()`, `.date()` and the like make of a string. A result shows it
/// as a string again.
///
/// @param value the datum of its type
/// @param offset the seconds east of Greenwich that the string gave, which a result repeats
public record JsonDateTime(TypeKind kind, long value, int offset) {
  static final SqlState INVALID_ARGUMENT = new SqlState("22031");

  /// The methods that give one type, by their names.
  static final Map<String, TypeKind> METHODS =
      Map.of(
          "date", TypeKind.DATE,
          "time", TypeKind.TIME,
          "time_tz", TypeKind.TIMETZ,
          "timestamp", TypeKind.TIMESTAMP,
          "timestamp_tz", TypeKind.TIMESTAMPTZ);

  private static final int DIGITS_MAX = 6;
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

  /// Reads a text in one of the forms of ISO 8601. `Z` or the abbreviation of a zone may take the
  /// place of an offset.
  static JsonDateTime parse(String text) {
    JsonDateTime time = ofIso(withOffset(text));
    if (time == null) {
      throw unrecognized("datetime", text)
          .withHint("Use a datetime template argument to specify the input data format.");
    }
    return time;
  }

  /// Reads a text for one of the [#METHODS].
  ///
  /// @param precision the digits of a second's fraction, if the method has them
  /// @param session as for [#order]
  static JsonDateTime parse(
      String text, String method, List<Integer> precision, @Nullable EvaluationContext session) {
    JsonDateTime time = ofIso(withOffset(text));
    time = time == null ? null : time.as(requireNonNull(METHODS.get(method)), session);
    if (time == null) {
      throw unrecognized(method, text);
    }
    return precision.isEmpty() ? time : time.rounded(Math.min(precision.getFirst(), DIGITS_MAX));
  }

  private static SqlException unrecognized(String method, String text) {
    return new SqlException(
        INVALID_ARGUMENT, method + " format is not recognized: \"" + text + "\"");
  }

  private static @Nullable JsonDateTime ofIso(String text) {
    for (String template : isoTemplates(text)) {
      try {
        return parse(text, ISO_TEMPLATES.computeIfAbsent(template, DatePattern::parseStandard));
      } catch (SqlException e) {
        if (!e.state().code().startsWith("22")) {
          throw e;
        }
      }
    }
    return null;
  }

  /// Replaces an abbreviation at the end of the text by its offset.
  private static String withOffset(String text) {
    int end = text.length();
    while (end > 0 && Character.isLetter(text.charAt(end - 1))) {
      end--;
    }
    Zone zone = Abbreviations.find(text.substring(end));
    return zone == null || !zone.isFixed() || text.startsWith(" ", end - 1)
        ? text
        : text.substring(0, end) + Offsets.format(zone.offsetAt(0));
  }

  /// Returns null if the value lacks a part of the other type.
  private @Nullable JsonDateTime as(TypeKind target, @Nullable EvaluationContext session) {
    if (target == kind) {
      return this;
    }
    boolean dated = target != TypeKind.TIME && target != TypeKind.TIMETZ;
    boolean possible =
        dated
            ? !isTimeOfDay()
            : kind != TypeKind.DATE && (kind != TypeKind.TIMESTAMP || target == TypeKind.TIME);
    if (!possible) {
      return null;
    }
    if (target == TypeKind.TIMETZ || target == TypeKind.TIMESTAMPTZ) {
      return withZone(target, required(session, kind, target));
    }
    long local =
        switch (kind) {
          case DATE -> DateTimes.dateToTimestamp(value);
          case TIMESTAMPTZ -> DateTimes.toLocal(value, required(session, kind, target).timeZone());
          case TIMETZ -> {
            var _ = required(session, kind, target);
            yield ZonedTimes.time(value);
          }
          default -> value;
        };
    return new JsonDateTime(
        target,
        switch (target) {
          case DATE -> DateTimes.timestampToDate(local);
          case TIME -> isTimeOfDay() ? local : Math.floorMod(local, DateTimes.MICROS_PER_DAY);
          default -> local;
        },
        0);
  }

  private JsonDateTime withZone(TypeKind target, EvaluationContext session) {
    Zone zone = session.timeZone();
    long zoned = kind == TypeKind.TIMESTAMPTZ ? ZonedTimes.at(value, zone) : zoned(session);
    return new JsonDateTime(
        target,
        zoned,
        target == TypeKind.TIMETZ ? ZonedTimes.offset(zoned) : DateTimes.offset(zoned, zone));
  }

  private JsonDateTime rounded(int digits) {
    long rounded =
        switch (kind) {
          case TIME -> DateTimes.round(value, digits);
          case TIMETZ -> ZonedTimes.round(value, digits);
          default -> DateTimes.roundTimestamp(value, digits);
        };
    return new JsonDateTime(kind, rounded, offset);
  }

  /// The fields of the template decide the type.
  static JsonDateTime parse(String text, List<DatePattern> template) {
    DateFields fields = DateTemplateParser.parseStandard(text, template);
    boolean dated = false;
    boolean timed = false;
    boolean zoned = isZoned(template);
    for (DatePattern pattern : template) {
      if (pattern instanceof DatePattern.Keyword key && !key.name().equals("FX")) {
        timed |= OF_TIME.contains(key.name());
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

  static boolean isZoned(List<DatePattern> template) {
    return Each.any(
        template, it -> it instanceof DatePattern.Keyword key && OF_ZONE.contains(key.name()));
  }

  /// The text of ISO 8601.
  @Override
  public String toString() {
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
    EvaluationContext zoning =
        required(session, isZoned() ? other.kind : kind, isZoned() ? kind : other.kind);
    return Long.compare(zoned(zoning), other.zoned(zoning));
  }

  private static EvaluationContext required(
      @Nullable EvaluationContext session, TypeKind from, TypeKind to) {
    if (session == null) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "cannot convert value from %s to %s without time zone usage"
                  .formatted(from.catalogName(), to.catalogName()))
          .withHint("Use *_tz() function for time zone support.");
    }
    return session;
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
