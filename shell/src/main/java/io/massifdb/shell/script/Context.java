package io.massifdb.shell.script;

import io.massifdb.shell.input.TextEncoding;
import io.massifdb.shell.input.TextLines;
import io.massifdb.shell.input.Variables;
import io.massifdb.shell.system.Host;
import io.massifdb.shell.system.Prompter;
import java.io.InputStream;
import java.nio.charset.Charset;

/// The state that all commands of one run of the shell share. Confined to the shell's thread.
public final class Context {
  final Host host;
  final Variables variables;
  final Prompter prompter;
  private final TextLines standardInput;
  private TextEncoding encoding = TextEncoding.DEFAULT;
  boolean timing;

  public Context(
      Host host, Variables variables, Prompter prompter, InputStream in, TextEncoding encoding) {
    this.host = host;
    this.variables = variables;
    this.prompter = prompter;
    this.standardInput = new TextLines(in, "<stdin>", this::encoding);
    setEncoding(encoding);
  }

  public Host host() {
    return host;
  }

  public Variables variables() {
    return variables;
  }

  public TextLines standardInput() {
    return standardInput;
  }

  TextEncoding encoding() {
    return encoding;
  }

  public Charset charset() {
    return encoding.outputCharset();
  }

  void setEncoding(TextEncoding newEncoding) {
    encoding = newEncoding;
    variables.put("ENCODING", newEncoding.name());
  }

  boolean isQuiet() {
    return variables.isOn(Variables.QUIET);
  }
}
