package io.massifdb.server.command.config;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads bytes, or a size as {@code 64MiB}. As for {@code --memory}, units are powers of 1024. */
public final class SizeConverter implements ITypeConverter<Long> {
  private static final Pattern SIZE =
      Pattern.compile("([0-9]+(?:\\.[0-9]+)?)\\h?([kmgt])(?:i?b)?|([0-9]+)\\h?b?");

  @Override
  public Long convert(String text) {
    Matcher size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
    if (size.matches()) {
      BigInteger bytes =
          size.group(3) != null
              ? new BigInteger(size.group(3))
              : new BigDecimal(size.group(1))
                  .multiply(BigDecimal.valueOf(1024).pow("kmgt".indexOf(size.group(2)) + 1))
                  .toBigInteger();
      if (bytes.bitLength() < Long.SIZE) {
        return bytes.longValue();
      }
    }
    throw new TypeConversionException("'" + text + "' is not a size, as 64MiB or 1GiB");
  }
}
