package io.massifdb.expression.function.format;

import static io.massifdb.expression.function.Arguments.integer;
import static io.massifdb.expression.function.Arguments.text;

import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.datetime.DateTemplateParser;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.value.Numeric;

/// to_char, to_date, to_timestamp and to_number.
public final class FormattingFunctions {
  private FormattingFunctions() {}

  public static void register(FunctionRegistry registry) {
    registry.strict(
        "to_char(timestamp,text) text",
        (a, _) -> DateTemplate.format(integer(a, 0), text(a, 1), null));
    registry
        .strict(
            "to_char(timestamptz,text) text",
            (a, site) -> DateTemplate.format(integer(a, 0), text(a, 1), site.context().timeZone()))
        .with(Flag.STABLE);
    registry.strict(
        "to_char(interval,text) text",
        (a, _) -> DateTemplate.format(Arguments.interval(a, 0), text(a, 1)));
    registry.strict(
        "to_char(int4,text) text", (a, _) -> NumberTemplate.formatInt4(integer(a, 0), text(a, 1)));
    registry.strict(
        "to_char(int8,text) text",
        (a, _) -> NumberTemplate.format(Numeric.of(integer(a, 0)), text(a, 1)));
    registry.strict(
        "to_char(numeric,text) text",
        (a, _) -> NumberTemplate.format(Arguments.numeric(a, 0), text(a, 1)));
    registry.strict(
        "to_char(float4,text) text",
        (a, _) -> NumberTemplate.format(Arguments.real(a, 0), 6, text(a, 1)));
    registry.strict(
        "to_char(float8,text) text",
        (a, _) -> NumberTemplate.format(Arguments.real(a, 0), 15, text(a, 1)));
    registry.strict(
        "to_date(text,text) date",
        (a, _) -> DateTemplateParser.parse(text(a, 0), text(a, 1)).date());
    registry
        .strict(
            "to_timestamp(text,text) timestamptz",
            (a, site) ->
                DateTemplateParser.parse(text(a, 0), text(a, 1))
                    .timestamp(site.context().timeZone()))
        .with(Flag.STABLE);
    registry.strict(
        "to_number(text,text) numeric",
        (a, _) -> NumberTemplateParser.parse(text(a, 0), text(a, 1)));
  }
}
