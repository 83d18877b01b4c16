package io.massifdb.shell.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.shell.system.Host;
import io.massifdb.shell.system.ShellException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A stream, a file or a program that takes output. What cannot be written, or has no place in the
/// encoding, throws [UncheckedIOException]; a PrintWriter alone would drop it silently.
public final class Sink implements AutoCloseable {
  private final String name;
  private final OutputStream stream;
  private final Supplier<Charset> encoding;
  private final @Nullable Process process;
  private final PrintWriter writer = new PrintWriter(new Encoder());
  private boolean broken;
  private int exitCode;

  public Sink(String name, OutputStream stream, Supplier<Charset> encoding) {
    this(name, stream, encoding, null);
  }

  private Sink(
      String name, OutputStream stream, Supplier<Charset> encoding, @Nullable Process process) {
    this.name = name;
    this.stream = new BufferedOutputStream(stream, 1 << 16);
    this.encoding = encoding;
    this.process = process;
  }

  /// `|program` or a file name.
  public static Sink open(String name, Host host, Supplier<Charset> encoding)
      throws ShellException {
    if (!name.startsWith("|")) {
      return ofFile(name, host, encoding);
    }
    Process process =
        Host.start(host.program(name.substring(1)).redirectInput(ProcessBuilder.Redirect.PIPE));
    return new Sink(name, process.getOutputStream(), encoding, process);
  }

  public static Sink ofFile(
      String name, Host host, Supplier<Charset> encoding, StandardOpenOption... options)
      throws ShellException {
    try {
      return new Sink(name, Files.newOutputStream(host.path(name), options), encoding);
    } catch (IOException e) {
      throw ShellException.of(name, e);
    }
  }

  public PrintWriter writer() {
    return writer;
  }

  public void write(byte[] bytes) {
    try {
      if (!broken) {
        stream.write(bytes);
      }
    } catch (IOException e) {
      failed(e);
    }
  }

  public void flush() {
    try {
      if (!broken) {
        stream.flush();
      }
    } catch (IOException e) {
      failed(e);
    }
  }

  private void failed(IOException e) {
    broken = true;
    if (process == null) { // A program such as head may stop reading.
      throw new UncheckedIOException("cannot write to " + name + ": " + e.getMessage(), e);
    }
  }

  /// Whether output has been lost, and all further output will be.
  public boolean hasFailed() {
    return broken && process == null;
  }

  /// Returns the program's exit code once this is closed; 0 for a file.
  public int exitCode() {
    return exitCode;
  }

  @Override
  public void close() {
    try {
      stream.close();
    } catch (IOException e) {
      if (!broken) {
        failed(e);
      }
    }
    if (process != null) {
      exitCode = Host.waitFor(process);
    }
  }

  private final class Encoder extends Writer {
    @Override
    public void write(char[] characters, int from, int length) {
      write(new String(characters, from, length), 0, length);
    }

    @Override
    public void write(String all, int from, int length) {
      String text = all.substring(from, from + length);
      Charset charset = encoding.get();
      if (!charset.equals(UTF_8) && !charset.newEncoder().canEncode(text)) {
        String message =
            "cannot write to " + name + ": a character has no equivalent in " + charset;
        throw new UncheckedIOException(message, new CharacterCodingException());
      }
      Sink.this.write(text.getBytes(charset));
    }

    @Override
    public void flush() {
      Sink.this.flush();
    }

    @Override
    public void close() {
      flush();
    }
  }
}
